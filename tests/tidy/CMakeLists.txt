# tidy: the house rules as tests.
add_executable(tidy tidy.cpp parts.cpp rules.cpp scan.cpp)
target_include_directories(tidy PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(tidy PRIVATE hauberk_warnings hauberk_paths)
add_test(NAME tidy COMMAND tidy ${PROJECT_SOURCE_DIR})

add_executable(tidy_rules rules_test.cpp parts.cpp rules.cpp scan.cpp)
target_include_directories(tidy_rules PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(tidy_rules PRIVATE hauberk_warnings hauberk_paths GTest::gtest_main)
gtest_discover_tests(tidy_rules TEST_PREFIX tidy_rules. PROPERTIES LABELS house ${HAUBERK_DISCOVERY})

set(table "")
foreach(room IN LISTS HAUBERK_ROOMS)
  string(APPEND table "${room}|$<JOIN:$<TARGET_PROPERTY:hauberk_${room},HAUBERK_SEES>,$<COMMA>>|"
    "$<JOIN:$<TARGET_PROPERTY:hauberk_${room},INCLUDE_DIRECTORIES>,$<COMMA>>\n")
endforeach()
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/layers.txt CONTENT "${table}")
add_test(NAME layers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/layers.sh ${CMAKE_CXX_COMPILER} ${PROJECT_SOURCE_DIR}
  ${CMAKE_CURRENT_BINARY_DIR}/layers.txt)

add_test(NAME format COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/format.sh)
add_test(NAME mutants.patch COMMAND ${PROJECT_SOURCE_DIR}/tests/mutants.sh --check)
add_test(NAME reference COMMAND ${PROJECT_SOURCE_DIR}/cmake/reference.sh ${PROJECT_BINARY_DIR}/reference)
set_tests_properties(format reference PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(tidy layers format mutants.patch reference PROPERTIES LABELS house)
