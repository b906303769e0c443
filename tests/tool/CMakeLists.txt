# tool: the pieces of src/tool that need no group, and the tool itself as processes.
if(HAUBERK_TOOL)
  find_package(nlohmann_json 3 REQUIRED)
  pkg_check_modules(HAUBERK_HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)
  hauberk_test(tool_pieces tool pieces_test.cpp feed_test.cpp options_test.cpp option_file_test.cpp server_file_test.cpp visit_test.cpp
    status_table_test.cpp garb_file_test.cpp my_cnf_test.cpp segments_test.cpp comparison_test.cpp
    endings_test.cpp to_galera_test.cpp
    ${PROJECT_SOURCE_DIR}/tests/loopback/net/party.cpp)
  target_link_libraries(tool_pieces PRIVATE hauberk_tool_parts)

  hauberk_test(tool_processes tool bad_input_test.cpp certs_test.cpp doctor_test.cpp group_test.cpp member_test.cpp
    rotate_test.cpp rotate_load_test.cpp input_test.cpp history_test.cpp standard_files_test.cpp
    setup_test.cpp arbitrator_test.cpp status_test.cpp own_policy_test.cpp in_force_test.cpp ram_disk_test.cpp bench_test.cpp
    deployment_test.cpp process.cpp)
  target_link_libraries(tool_processes PRIVATE hauberk_tool_parts)
  target_compile_definitions(tool_processes PRIVATE HAUBERK_BINARY="$<TARGET_FILE:hauberk_tool>")
  add_dependencies(tool_processes hauberk_tool)

  add_test(NAME scan COMMAND ${PROJECT_SOURCE_DIR}/tests/security/scan.sh quick)
  set_tests_properties(scan PROPERTIES LABELS tool TIMEOUT 120 COST 100 ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>"
    PASS_REGULAR_EXPRESSION "scan: all as it should be" SKIP_REGULAR_EXPRESSION "scan: SKIPPED")

  add_test(NAME mishaps COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mishaps.sh)
  set_tests_properties(mishaps PROPERTIES LABELS tool TIMEOUT 120 ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>")

  add_test(NAME advice COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/advice.py)
  set_tests_properties(advice PROPERTIES LABELS tool TIMEOUT 240 ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>")

  foreach(check admission outage own_name paths)
    add_test(NAME ${check} COMMAND ${PROJECT_SOURCE_DIR}/tests/network/${check}.sh)
    set_tests_properties(${check} PROPERTIES LABELS tool TIMEOUT 120 SKIP_RETURN_CODE 77
      ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>")
  endforeach()

  add_test(NAME shared_folder COMMAND ${PROJECT_SOURCE_DIR}/examples/shared_folder.sh ${PROJECT_SOURCE_DIR}/src/replica)
  set_tests_properties(shared_folder PROPERTIES LABELS tool TIMEOUT 240 ENVIRONMENT
    "HAUBERK=$<TARGET_FILE:hauberk_tool>;SHARED_FOLDER=$<TARGET_FILE:shared_folder>"
    PASS_REGULAR_EXPRESSION "the folders are equal: [0-9a-f]+\n$")

  add_test(NAME demo COMMAND ${PROJECT_SOURCE_DIR}/examples/three_nodes.sh --input ${PROJECT_SOURCE_DIR}/README.md)
  set_tests_properties(demo PROPERTIES LABELS tool TIMEOUT 120
    ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>"
    PASS_REGULAR_EXPRESSION "three nodes agree: position=[0-9]+ sha256=[0-9a-f]+\n$")
endif()
