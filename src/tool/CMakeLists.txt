# The command-line tool. It uses the public interface, inner headers of the library, and the TOOL_ONLY rooms.
# CLI11 for the command line, nlohmann-json for correct JSON text, cpp-httplib for the metrics' HTTP: all are what we
# would write worse.
find_package(CLI11 REQUIRED)
find_package(nlohmann_json 3 REQUIRED)
pkg_check_modules(HAUBERK_HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
file(GLOB command_line CONFIGURE_DEPENDS main.cpp usage/*.cpp)  # CLI11 is slow to compile
list(REMOVE_ITEM sources ${command_line})
list(FILTER sources EXCLUDE REGEX "/src/tool/monitor/")
file(GLOB model CONFIGURE_DEPENDS monitor/model/*.cpp)  # `status` and `doctor` use it, too
list(APPEND sources ${model})
# `position` foretells what a server makes of its folder, and `doctor` of its options, so they run the provider's rules.
set(folder_rules folder/verdict.cpp folder/folder_facts.cpp folder/migration.cpp folder/record_file.cpp
  folder/grastate_file.cpp folder/statement_file.cpp folder/hashed_file.cpp folder/galera_cache.cpp os/files.cpp certify/key_path.cpp
  server/configuration.cpp)
list(TRANSFORM folder_rules PREPEND ../wsrep/)
set_source_files_properties(${folder_rules} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
list(APPEND sources ${folder_rules})
add_library(hauberk_tool_parts STATIC ${sources})  # tests/tool looks at them one by one
target_include_directories(hauberk_tool_parts PUBLIC ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(hauberk_tool_parts PUBLIC hauberk_rooms hauberk_proto_wsrep CLI11::CLI11
  nlohmann_json::nlohmann_json PkgConfig::HAUBERK_HTTPLIB)
target_compile_definitions(hauberk_tool_parts PUBLIC HAUBERK_VERSION="${PROJECT_VERSION}")
hauberk_unite(hauberk_tool_parts)
add_subdirectory(monitor)
add_executable(hauberk_tool ${command_line})
hauberk_unite(hauberk_tool)
hauberk_optimise_less(-O1 hauberk_tool_parts hauberk_monitor hauberk_tool)
target_link_libraries(hauberk_tool PRIVATE hauberk_monitor hauberk_tool_parts hauberk_commit)
set_target_properties(hauberk_tool PROPERTIES OUTPUT_NAME hauberk
  RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

install(TARGETS hauberk_tool DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tool)
set(made ${CMAKE_CURRENT_BINARY_DIR})
set(tool ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:hauberk_tool>)
list(JOIN tool "\" \"" tool)
install(CODE "
  execute_process(COMMAND \"${tool}\" --manual-page COMMAND gzip -9n
    OUTPUT_FILE \"${made}/hauberk.1.gz\" COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND \"${tool}\" --bash-completion
    OUTPUT_FILE \"${made}/completion\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT tool)
install(FILES ${made}/hauberk.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT tool)
install(FILES ${made}/completion DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME hauberk
  COMPONENT tool)
install(FILES monitor/alerts.yml DESTINATION ${CMAKE_INSTALL_DATADIR}/hauberk COMPONENT tool)
