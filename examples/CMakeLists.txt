# The programs that the scripts here run. They lie beside the tool, which makes their certificates.
function(hauberk_example NAME)  # sources...
  add_executable(${NAME} ${ARGN})
  target_link_libraries(${NAME} PRIVATE hauberk::hauberk hauberk_warnings)
  hauberk_optimise_less(-O1 ${NAME})
  set_target_properties(${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
endfunction()

hauberk_example(shared_folder shared_folder.cpp)
hauberk_example(replicated_map replicated_map.cpp)
target_link_libraries(replicated_map PRIVATE Boost::headers)

find_package(SQLite3 QUIET)
if(SQLite3_FOUND)
  hauberk_example(replicated_sqlite replicated_sqlite.cpp)
  target_link_libraries(replicated_sqlite PRIVATE SQLite::SQLite3)
  hauberk_example(table_store table_store/database.cpp table_store/provider.cpp table_store/server.cpp)
  target_link_libraries(table_store PRIVATE SQLite::SQLite3 Boost::headers)
endif()
