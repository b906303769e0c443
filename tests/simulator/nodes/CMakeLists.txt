# The object files of the library and the provider, without those of `net` that use sockets.
find_package(Boost REQUIRED COMPONENTS context)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
foreach(file allow_list signals standard_files threads worker)
  list(APPEND sources ${PROJECT_SOURCE_DIR}/src/net/${file}.cpp)
endforeach()
add_executable(hauberk_node_sim ${sources} ../world.cpp ../mutants.cpp)
foreach(room base replica mesh tls wire startup link history engine api machine)
  target_link_libraries(hauberk_node_sim PRIVATE hauberk_${room})
endforeach()
target_link_libraries(hauberk_node_sim PRIVATE hauberk_wsrep_parts hauberk_proto_hauberk hauberk_proto_wsrep
  hauberk_warnings hauberk_paths Boost::context OpenSSL::SSL OpenSSL::Crypto PkgConfig::HAUBERK_LZ4
  PkgConfig::HAUBERK_ZSTD PkgConfig::HAUBERK_ISAL ${CMAKE_DL_LIBS})
if(CMAKE_EXE_LINKER_FLAGS MATCHES -static-libstdc)
  # That archive defines `std::random_device` too. The first definition counts, which is that of thread_calls.cpp.
  target_link_options(hauberk_node_sim PRIVATE LINKER:--allow-multiple-definition)
endif()
target_include_directories(hauberk_node_sim PRIVATE ${PROJECT_SOURCE_DIR}/tests)
set_target_properties(hauberk_node_sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/..)
hauberk_unite(hauberk_node_sim)
set_target_properties(hauberk_node_sim PROPERTIES UNITY_BUILD_BATCH_SIZE 7)
hauberk_optimise_less(-O1 hauberk_node_sim)
set_source_files_properties(engine_probe.cpp PROPERTIES COMPILE_OPTIONS -fno-access-control)
set_source_files_properties(${PROJECT_SOURCE_DIR}/src/net/allow_list.cpp system/thread_calls.cpp system/file_calls.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # they use or define names of the system, such as `socket` and `time`

# NAME, its seeds for every 600 of HAUBERK_SIM_SEEDS, and its flags. Some moments come once in a hundred seeds, so only
# the night's runs have to reach all.
foreach(run "mariadb;100" "mariadb_durable;120;--durable" "mariadb_operator;40;--operator"
    "mariadb_durable_operator;50;--durable;--operator" "service;60;--service" "service_operator;70;--service;--operator")
  list(POP_FRONT run name seeds)
  list(JOIN run " " flags)
  add_test(NAME simulator.${name} COMMAND sh -c "n=\${HAUBERK_SIM_SEEDS:-600}
    exec $<TARGET_FILE:hauberk_node_sim> ${flags} --from 1 --seeds $((n * ${seeds} / 600 + 1))")
  set_tests_properties(simulator.${name} PROPERTIES LABELS simulator TIMEOUT 1800 ${HAUBERK_COMPUTES_LONG})
endforeach()
