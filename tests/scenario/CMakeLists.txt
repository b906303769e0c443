# Directed scenarios on the simulator's machines, told as transcripts.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(scenario ${sources})
target_link_libraries(scenario PRIVATE hauberk_simulator hauberk_warnings GTest::gtest GTest::gtest_main)
target_compile_definitions(scenario PRIVATE HAUBERK_GOLDEN_DIR="${CMAKE_CURRENT_SOURCE_DIR}/golden")
hauberk_unite(scenario)
hauberk_optimise_less(-O0 scenario)
gtest_discover_tests(scenario PROPERTIES LABELS scenario ${HAUBERK_COMPUTES} ${HAUBERK_DISCOVERY})
