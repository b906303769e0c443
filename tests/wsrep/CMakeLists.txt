# The provider for MariaDB: its parts alone, and all of it as servers see it, played by the test.
if(NOT TARGET hauberk_wsrep)
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS parts/*.cpp)
hauberk_test(unit_wsrep unit ${sources})
target_compile_definitions(unit_wsrep PRIVATE SOURCE_FOLDER="${PROJECT_SOURCE_DIR}/src")
target_link_libraries(unit_wsrep PRIVATE hauberk_wsrep_parts hauberk_wsrep_os hauberk_proto_wsrep ${CMAKE_DL_LIBS})

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
hauberk_test(loopback_wsrep loopback ${sources} ../support/slow_disk.cpp)
target_include_directories(loopback_wsrep PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_compile_definitions(loopback_wsrep PRIVATE PROVIDER_FILE="$<TARGET_FILE:hauberk_wsrep>")
target_link_libraries(loopback_wsrep PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(loopback_wsrep hauberk_wsrep)
