# The provider for MariaDB: its parts alone, and all of it as servers see it, played by the test.
if(NOT TARGET hauberk_wsrep)
  return()
endif()

set(rooms apply/apply_queue apply/ballot apply/gate apply/reading_duty apply/votes certify/certifier certify/checkpoints
  certify/key_path certify/refusals certify/replay certify/roll_call certify/sender_numbers certify/sequencer
  commit/write_set folder/checkpoint_file folder/folder_state folder/galera_cache folder/judged_page folder/mapped_file
  folder/position_file gtids/gtid_counter gtids/gtids options/allow_list server_words sst/copy_request
  sst/donor_choice sst/own_port sync/wake_word)
list(TRANSFORM rooms PREPEND ${PROJECT_SOURCE_DIR}/src/wsrep/)
list(TRANSFORM rooms APPEND .cpp)
file(GLOB sources CONFIGURE_DEPENDS parts/*.cpp)
hauberk_test(unit_wsrep unit ${sources} ${rooms})
target_include_directories(unit_wsrep PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_compile_definitions(unit_wsrep PRIVATE SOURCE_FOLDER="${PROJECT_SOURCE_DIR}/src")
target_link_libraries(unit_wsrep PRIVATE hauberk_proto_wsrep ${CMAKE_DL_LIBS})

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
hauberk_test(loopback_wsrep loopback ${sources})
target_include_directories(loopback_wsrep PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_compile_definitions(loopback_wsrep PRIVATE PROVIDER_FILE="$<TARGET_FILE:hauberk_wsrep>")
target_link_libraries(loopback_wsrep PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(loopback_wsrep hauberk_wsrep)
