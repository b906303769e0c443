# The provider for MariaDB: its parts alone, and all of it as servers see it, played by the test.
if(NOT TARGET hauberk_wsrep)
  return()
endif()

set(rooms allow_list certifier gate votes refusals judged_page mapped_file folder_state roll_call key_path write_set position_file apply_queue reading_duty wake_word galera_cache)
list(TRANSFORM rooms PREPEND ${PROJECT_SOURCE_DIR}/src/wsrep/)
list(TRANSFORM rooms APPEND .cpp)
file(GLOB sources CONFIGURE_DEPENDS parts/*.cpp)
hauberk_test(unit_wsrep unit ${sources} ${rooms})
target_include_directories(unit_wsrep PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(unit_wsrep PRIVATE hauberk_proto_wsrep)

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
hauberk_test(loopback_wsrep loopback ${sources})
target_include_directories(loopback_wsrep PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_compile_definitions(loopback_wsrep PRIVATE PROVIDER_FILE="$<TARGET_FILE:hauberk_wsrep>")
target_link_libraries(loopback_wsrep PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(loopback_wsrep hauberk_wsrep)
