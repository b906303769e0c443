# One test program per ring; tests/README.md says which ring a new test belongs to.
option(HAUBERK_ALL_TESTS "Also the tests that only somebody who changes Hauberk needs (run.sh --all)" ON)
find_package(GTest REQUIRED)
include(GoogleTest)
# The default of 5 s is too short for a sanitized program on a busy machine.
set(HAUBERK_DISCOVERY DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 300 NO_PRETTY_VALUES)

# A test's PROCESSORS are quarters of a core (ctest.sh). One that waits for sockets and clocks has ctest's default of 1.
set(HAUBERK_COMPUTES PROCESSORS 4)
set(HAUBERK_COMPUTES_LONG ${HAUBERK_COMPUTES} COST 100)  # these start first
set(HAUBERK_WAITS PROCESSORS 1)
if(HAUBERK_SANITIZE OR NOT CMAKE_BUILD_TYPE MATCHES "^Rel")
  set(HAUBERK_WAITS PROCESSORS 2)
endif()

# What all test programs include is compiled once, for this one.
file(CONFIGURE OUTPUT test_headers.cpp CONTENT "int main() {}\n")
add_executable(test_headers ${CMAKE_CURRENT_BINARY_DIR}/test_headers.cpp)
target_link_libraries(test_headers PRIVATE hauberk_rooms GTest::gmock)
target_precompile_headers(test_headers PRIVATE <gmock/gmock.h> <gtest/gtest.h> <chrono> <condition_variable> <deque>
  <filesystem> <fstream> <future> <random> <span> <thread>)
hauberk_optimise_less(-O0 test_headers)

# hauberk_test(NAME LABEL sources...): optimising a test's own code would take longer than running it.
function(hauberk_test NAME LABEL)
  add_executable(${NAME} ${ARGN})
  target_link_libraries(${NAME} PRIVATE hauberk_rooms GTest::gtest GTest::gmock GTest::gtest_main)
  target_include_directories(${NAME} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_precompile_headers(${NAME} REUSE_FROM test_headers)
  hauberk_optimise_less(-O0 ${NAME})
  hauberk_unite(${NAME})
  set(weight ${HAUBERK_COMPUTES})
  if(LABEL MATCHES "loopback|tool")
    set(weight ${HAUBERK_WAITS})
  endif()
  gtest_discover_tests(${NAME} TEST_PREFIX ${NAME}. PROPERTIES LABELS ${LABEL} ${weight} ${HAUBERK_DISCOVERY})
endfunction()

# unit: one program a room, mirroring src/.
file(GLOB rooms RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/unit CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/*)
foreach(room IN LISTS rooms)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS unit/${room}/*.cpp)
  if(HAUBERK_SANITIZE STREQUAL "thread")  # whose operator new cannot be replaced; that test has one thread
    list(FILTER sources EXCLUDE REGEX "/allocation_test\\.cpp$")
  endif()
  if(sources)
    hauberk_test(unit_${room} unit ${sources})
  endif()
endforeach()

set(rings simulator scenario loopback wsrep capi tool monitor examples)
if(HAUBERK_ALL_TESTS)
  list(APPEND rings mariadb abi fuzz tidy consumer)
endif()
foreach(ring IN LISTS rings)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${ring}/CMakeLists.txt)
    add_subdirectory(${ring})
  endif()
endforeach()
