# One test program per ring; tests/README.md says which ring a new test belongs to.
find_package(GTest REQUIRED)
include(GoogleTest)
# The default of 5 s is too short for a sanitized program on a busy machine.
set(HAUBERK_DISCOVERY DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 300)

# hauberk_test(NAME LABEL sources...): nobody waits for a test's own code, so it needs little optimising.
function(hauberk_test NAME LABEL)
  add_executable(${NAME} ${ARGN})
  target_link_libraries(${NAME} PRIVATE hauberk_rooms GTest::gtest GTest::gmock GTest::gtest_main)
  target_include_directories(${NAME} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_compile_options(${NAME} PRIVATE -O1)
  hauberk_unite(${NAME})
  gtest_discover_tests(${NAME} TEST_PREFIX ${NAME}. PROPERTIES LABELS ${LABEL} ${HAUBERK_DISCOVERY})
endfunction()

# unit: one program a room, mirroring src/.
file(GLOB rooms RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/unit CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/*)
foreach(room IN LISTS rooms)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS unit/${room}/*.cpp)
  if(sources)
    hauberk_test(unit_${room} unit ${sources})
  endif()
endforeach()

foreach(ring simulator scenario loopback wsrep mariadb capi abi tool monitor examples fuzz tidy consumer)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${ring}/CMakeLists.txt)
    add_subdirectory(${ring})
  endif()
endforeach()
