# The larger examples as processes over TLS, as their scripts and clients see them. The small ones are in tests/capi.
if(HAUBERK_TOOL)  # it makes the certificates of the scripts
  # example(NAME LAST_LINE): the script as a test
  function(example NAME LAST_LINE)
    add_test(NAME ${NAME} COMMAND ${PROJECT_SOURCE_DIR}/examples/${NAME}.sh)
    set_tests_properties(${NAME} PROPERTIES LABELS tool TIMEOUT 120 PASS_REGULAR_EXPRESSION "${LAST_LINE}: [0-9a-f]+\n$"
      ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>;PROGRAM=$<TARGET_FILE:${NAME}>")
  endfunction()
  example(replicated_map "the three maps are equal")
  if(TARGET table_store)
    example(table_store "the three tables are equal")
  endif()

  hauberk_test(examples_map tool replicated_map_test.cpp ${PROJECT_SOURCE_DIR}/tests/tool/process.cpp)
  target_link_libraries(examples_map PRIVATE Boost::headers)
  target_compile_definitions(examples_map PRIVATE HAUBERK_BINARY="$<TARGET_FILE:replicated_map>")
  add_dependencies(examples_map replicated_map)
endif()

if(TARGET replicated_sqlite)
  add_test(NAME examples.sqlite COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/sqlite_story.py ${PROJECT_BINARY_DIR}/bin)
  set_tests_properties(examples.sqlite PROPERTIES LABELS tool TIMEOUT 300 PROCESSORS 2)
endif()

if(TARGET table_store)
  foreach(story conflicts kills farewell repair)
    add_test(NAME examples.table_store.${story}
      COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/table_store_faults.py ${PROJECT_BINARY_DIR}/bin ${story})
    set_tests_properties(examples.table_store.${story} PROPERTIES LABELS tool TIMEOUT 600 PROCESSORS 4)
  endforeach()
endif()
