# The simulator links only the rooms below the waterline, so it builds while the upper floors do not.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/oracles/*.cpp)
file(GLOB directed CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/directed/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(main|determinism_test)\\.cpp$")
add_library(hauberk_simulator STATIC ${sources})
target_link_libraries(hauberk_simulator PUBLIC hauberk_base hauberk_replica hauberk_mesh hauberk_wire
  hauberk_history hauberk_proto_hauberk hauberk_paths protobuf::libprotobuf-lite PkgConfig::HAUBERK_LZ4
  PkgConfig::HAUBERK_ZSTD PkgConfig::HAUBERK_ISAL Threads::Threads
  PRIVATE hauberk_warnings)
target_include_directories(hauberk_simulator PUBLIC ${PROJECT_SOURCE_DIR}/tests)

hauberk_unite(hauberk_simulator)
hauberk_optimise_less(-O1 hauberk_simulator)

add_executable(hauberk_sim main.cpp)
target_link_libraries(hauberk_sim PRIVATE hauberk_simulator hauberk_warnings)
add_test(NAME simulator.seeds COMMAND sh -c
  "exec $<TARGET_FILE:hauberk_sim> --from 1 --seeds \${HAUBERK_SIM_SEEDS:-600}")
add_test(NAME simulator.durable COMMAND sh -c
  "exec $<TARGET_FILE:hauberk_sim> --durable --from 1 --seeds $((\${HAUBERK_SIM_SEEDS:-600} * 2))")
add_test(NAME simulator.segments COMMAND sh -c
  "exec $<TARGET_FILE:hauberk_sim> --segments --from 1 --seeds \${HAUBERK_SIM_SEEDS:-600}")
add_test(NAME simulator.leases COMMAND sh -c
  "$<TARGET_FILE:hauberk_sim> --leases --from 1 --seeds \${HAUBERK_SIM_SEEDS:-300} && exec $<TARGET_FILE:hauberk_sim> --leases --durable --from 1 --seeds \${HAUBERK_SIM_SEEDS:-300}")
add_test(NAME simulator.still_clocks COMMAND sh -c
  "$<TARGET_FILE:hauberk_sim> --leases --still-clocks --from 1 --seeds \${HAUBERK_SIM_SEEDS:-100} && exec $<TARGET_FILE:hauberk_sim> --leases --still-clocks --durable --from 1 --seeds \${HAUBERK_SIM_SEEDS:-100}")
set_tests_properties(simulator.still_clocks PROPERTIES LABELS simulator TIMEOUT 1800 ${HAUBERK_COMPUTES_LONG})
set_tests_properties(simulator.durable simulator.segments simulator.leases PROPERTIES LABELS simulator TIMEOUT 1800 ${HAUBERK_COMPUTES_LONG})
set_tests_properties(simulator.seeds PROPERTIES LABELS simulator TIMEOUT 1800 ${HAUBERK_COMPUTES_LONG})

if(HAUBERK_ALL_TESTS)
  add_executable(hauberk_directed ${directed})
  target_link_libraries(hauberk_directed PRIVATE hauberk_simulator hauberk_warnings)
  hauberk_unite(hauberk_directed)
  hauberk_optimise_less(-O1 hauberk_sim hauberk_directed)
  add_test(NAME simulator.directed COMMAND sh -c
    "exec $<TARGET_FILE:hauberk_directed> --seeds \${HAUBERK_SIM_TIMINGS:-10}")
  set_tests_properties(simulator.directed PROPERTIES LABELS simulator TIMEOUT 1800 ${HAUBERK_COMPUTES_LONG})

  add_executable(simulator_determinism determinism_test.cpp)
  target_link_libraries(simulator_determinism PRIVATE hauberk_simulator hauberk_warnings GTest::gtest GTest::gtest_main)
  hauberk_optimise_less(-O1 simulator_determinism)
  gtest_discover_tests(simulator_determinism TEST_PREFIX simulator. PROPERTIES LABELS simulator ${HAUBERK_COMPUTES}
    ${HAUBERK_DISCOVERY})
endif()

# ThreadSanitizer has nothing to find in one thread, and keeps its own state where fibers exchange theirs.
if(HAUBERK_ALL_TESTS AND TARGET hauberk_wsrep AND NOT HAUBERK_SANITIZE STREQUAL "thread")
  add_subdirectory(nodes)
endif()
