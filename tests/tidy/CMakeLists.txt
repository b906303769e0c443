# tidy: the house rules as tests.
add_library(tidy_parts OBJECT parts.cpp rules.cpp scan.cpp)
target_include_directories(tidy_parts PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(tidy_parts PUBLIC hauberk_warnings hauberk_paths)
hauberk_unite(tidy_parts)

add_executable(tidy tidy.cpp)
target_link_libraries(tidy PRIVATE tidy_parts)
hauberk_optimise_less(-O1 tidy_parts tidy)
add_test(NAME tidy COMMAND tidy ${PROJECT_SOURCE_DIR})

hauberk_test(tidy_rules house rules_test.cpp)
target_link_libraries(tidy_rules PRIVATE tidy_parts)

set(table "")
foreach(room IN LISTS HAUBERK_ROOMS)
  string(APPEND table "${room}|$<JOIN:$<TARGET_PROPERTY:hauberk_${room},HAUBERK_SEES>,$<COMMA>>|"
    "$<JOIN:$<TARGET_PROPERTY:hauberk_${room},INCLUDE_DIRECTORIES>,$<COMMA>>\n")
endforeach()
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/layers.txt CONTENT "${table}")
add_test(NAME layers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/layers.sh ${CMAKE_CXX_COMPILER} ${PROJECT_SOURCE_DIR}
  ${CMAKE_CURRENT_BINARY_DIR}/layers.txt)

add_test(NAME format COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/format.sh)
add_test(NAME mutants.patch COMMAND ${PROJECT_SOURCE_DIR}/tests/mutants/run.sh --check)
add_test(NAME reference COMMAND ${PROJECT_SOURCE_DIR}/cmake/reference.sh ${PROJECT_BINARY_DIR}/reference)
set_tests_properties(format reference PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(tidy layers format mutants.patch reference PROPERTIES LABELS house ${HAUBERK_COMPUTES})
