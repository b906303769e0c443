# Benches: programs with JSON output, never timed tests; ctest only asks whether they still run.
find_package(benchmark REQUIRED)
find_package(CLI11 REQUIRED)
find_package(nlohmann_json 3 REQUIRED)

# hauberk_bench(NAME FOLDER [foreign libraries…])
function(hauberk_bench NAME FOLDER)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${FOLDER}/*.cpp)
  add_executable(${NAME} ${sources})
  target_include_directories(${NAME} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(${NAME} PRIVATE hauberk_rooms ${ARGN})
  hauberk_unite(${NAME})
endfunction()

add_library(bench_line STATIC line/network.cpp line/probe.cpp line/site.cpp)
target_include_directories(bench_line PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(bench_line PUBLIC hauberk_rooms nlohmann_json::nlohmann_json)
hauberk_unite(bench_line)
add_executable(delay_line line/main.cpp)
target_link_libraries(delay_line PRIVATE bench_line)

hauberk_bench(link_bench links benchmark::benchmark)
hauberk_bench(micro_bench micro benchmark::benchmark)
set_source_files_properties(micro/allocations.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # replaces new and delete
hauberk_bench(group_bench group bench_line CLI11::CLI11 nlohmann_json::nlohmann_json)
hauberk_bench(interface_bench interfaces)
# Its Asio is a user's. Under the library's name, the linker could give the library these less optimised copies.
target_compile_options(interface_bench PRIVATE -Uboost)
find_package(SQLite3 QUIET)
if(SQLite3_FOUND)
  target_compile_definitions(interface_bench PRIVATE HAUBERK_BENCH_SQLITE)
  target_link_libraries(interface_bench PRIVATE SQLite::SQLite3)
endif()
hauberk_bench(provider_bench provider CLI11::CLI11 nlohmann_json::nlohmann_json ${CMAKE_DL_LIBS})
target_include_directories(provider_bench PRIVATE ${PROJECT_SOURCE_DIR}/src)  # wsrep/server/abi.hpp
foreach(one group_bench provider_bench)
  target_sources(${one} PRIVATE support/process.cpp)
endforeach()
# These only drive the library or the provider. The two others have some of what they measure inline.
hauberk_optimise_less(-O1 bench_line delay_line group_bench provider_bench interface_bench)

if(HAUBERK_TESTS)
  if(TARGET hauberk_wsrep)
    set(provider -DPROVIDER_BENCH=$<TARGET_FILE:provider_bench> -DPROVIDER=$<TARGET_FILE:hauberk_wsrep>)
  endif()
  add_test(NAME bench.smoke COMMAND ${CMAKE_COMMAND} ${provider} -DLINK_BENCH=$<TARGET_FILE:link_bench>
    -DGROUP_BENCH=$<TARGET_FILE:group_bench> -DMICRO_BENCH=$<TARGET_FILE:micro_bench>
    -P ${CMAKE_CURRENT_SOURCE_DIR}/smoke.cmake)
  add_test(NAME bench.service COMMAND interface_bench ${CMAKE_CURRENT_BINARY_DIR} 0.2 service 100:1 1024:8192)
  set_tests_properties(bench.smoke bench.service PROPERTIES LABELS bench TIMEOUT 120 PROCESSORS 8)

  # bench/report.sh: its rules and its page, with made-up values; tests/nightly.sh measures.
  find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
  add_test(NAME bench.report COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/report/report_test.py)
  set_tests_properties(bench.report PROPERTIES LABELS bench TIMEOUT 120 PROCESSORS 4)
endif()
