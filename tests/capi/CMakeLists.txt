# The C face: in this process (also with sanitizers), and as programs in C and Python.
hauberk_test(capi_calls loopback host_test.cpp life_test.cpp misuse_test.cpp options_test.cpp streams_test.cpp
  answers_test.cpp service_test.cpp)
add_test(NAME parity COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/parity.py)
set_tests_properties(parity PROPERTIES LABELS house)

if(TARGET hauberk_shared)
  # c_program(NAME LIBRARY SOURCE): as strict as a C99 compiler can be.
  function(c_program NAME LIBRARY SOURCE)
    add_executable(${NAME} ${SOURCE})
    set_target_properties(${NAME} PROPERTIES C_STANDARD 99 C_EXTENSIONS OFF)
    target_compile_options(${NAME} PRIVATE -Wall -Wextra -pedantic -Wstrict-prototypes -Werror)
    target_link_libraries(${NAME} PRIVATE ${LIBRARY})
  endfunction()
  c_program(capi_group_static hauberk::static group.c)
  c_program(capi_group_shared hauberk::shared group.c)
  c_program(capi_guest ${CMAKE_DL_LIBS} guest.c)
  target_include_directories(capi_guest PRIVATE ${PROJECT_SOURCE_DIR}/include)
  c_program(hello_group_c hauberk::shared ${PROJECT_SOURCE_DIR}/examples/hello_group.c)
  c_program(counter_c hauberk::shared ${PROJECT_SOURCE_DIR}/examples/counter.c)
  add_executable(hello_group ${PROJECT_SOURCE_DIR}/examples/hello_group.cpp)
  target_link_libraries(hello_group PRIVATE hauberk::shared hauberk_warnings)
  add_executable(counter_cpp ${PROJECT_SOURCE_DIR}/examples/counter.cpp)
  target_link_libraries(counter_cpp PRIVATE hauberk::shared hauberk_warnings)
  set(hello_coroutines hello_group)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)  # Boost 1.74 does not know clang's coroutines
    set(hello_coroutines hello_coroutines)
    add_executable(hello_coroutines ${PROJECT_SOURCE_DIR}/examples/hello_coroutines.cpp)
    target_link_libraries(hello_coroutines PRIVATE hauberk::shared hauberk_warnings Boost::headers)
  endif()
  hauberk_optimise_less(-O0 hello_group counter_cpp ${hello_coroutines})

  hauberk_test(capi_programs tool programs_test.cpp ${PROJECT_SOURCE_DIR}/tests/tool/process.cpp)
  target_compile_definitions(capi_programs PRIVATE HAUBERK_BINARY="/usr/bin/env" SOURCE="${PROJECT_SOURCE_DIR}"
    GROUP_STATIC="$<TARGET_FILE:capi_group_static>" GROUP_SHARED="$<TARGET_FILE:capi_group_shared>"
    GUEST="$<TARGET_FILE:capi_guest>" SHARED_LIBRARY="$<TARGET_FILE:hauberk_shared>"
    HELLO_C="$<TARGET_FILE:hello_group_c>" HELLO_CPP="$<TARGET_FILE:hello_group>"
    COUNTER_C="$<TARGET_FILE:counter_c>" COUNTER_CPP="$<TARGET_FILE:counter_cpp>"
    HELLO_COROUTINES="$<TARGET_FILE:${hello_coroutines}>")
  add_dependencies(capi_programs capi_group_static capi_group_shared capi_guest hello_group_c hello_group ${hello_coroutines}
    counter_c counter_cpp)

  add_test(NAME symbols COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/symbols.sh $<TARGET_FILE:hauberk_shared>
    ${PROJECT_SOURCE_DIR}/include/hauberk/hauberk.h ${PROJECT_SOURCE_DIR}/include/hauberk/service.h)
  set_tests_properties(symbols PROPERTIES LABELS house)
endif()
