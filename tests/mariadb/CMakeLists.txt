# The tests with real servers are started by run.sh. The checker of their histories needs none.
find_package(Python3 3.10 REQUIRED COMPONENTS Interpreter)
add_test(NAME mariadb.chaos_checker COMMAND Python3::Interpreter -B -m unittest chaos.checker_test
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(mariadb.chaos_checker PROPERTIES LABELS unit)
