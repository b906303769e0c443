# The provider that database servers load: one file, which sees only the public headers and two of base/, and
# exports what servers look up.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
file(GLOB system CONFIGURE_DEPENDS os/process.cpp os/http_port.cpp os/table_sync.cpp sst/tunnel.cpp)
list(REMOVE_ITEM sources ${system})
add_library(hauberk_wsrep_parts OBJECT ${sources})
add_library(hauberk_wsrep_os OBJECT ${system})  # the simulator links the parts without it
foreach(target hauberk_wsrep_parts hauberk_wsrep_os)
  target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/include)
  target_link_libraries(${target} PRIVATE hauberk_warnings hauberk_paths)
  set_target_properties(${target} PROPERTIES CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON)
  hauberk_unite(${target})
endforeach()
target_compile_definitions(hauberk_wsrep_parts PRIVATE HAUBERK_VERSION="${PROJECT_VERSION}")
target_link_libraries(hauberk_wsrep_parts PRIVATE Boost::headers hauberk_proto_wsrep)
hauberk_edited_often(hauberk_wsrep_parts)

add_library(hauberk_wsrep MODULE)
target_link_libraries(hauberk_wsrep PRIVATE hauberk_wsrep_parts hauberk_wsrep_os hauberk_proto_wsrep hauberk_static
  hauberk_commit)
set_target_properties(hauberk_wsrep PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
# nodelete: OpenSSL's state outlives a dlclose.
target_link_options(hauberk_wsrep PRIVATE -Wl,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/exports.map
  -Wl,-z,nodelete)
if(NOT HAUBERK_SANITIZE)  # whose runtime is the program's
  target_link_options(hauberk_wsrep PRIVATE -Wl,-z,defs)
endif()
if(NOT HAUBERK_PROVIDER_DIR)
  set(HAUBERK_PROVIDER_DIR ${CMAKE_INSTALL_LIBDIR}/hauberk)
endif()
install(TARGETS hauberk_wsrep LIBRARY DESTINATION ${HAUBERK_PROVIDER_DIR} COMPONENT provider)
install(FILES apparmor-rules DESTINATION ${HAUBERK_PROVIDER_DIR} COMPONENT provider)
