# consumer: the installed package, used by a project that knows nothing of ours. examples_pages: what readers paste.
# reference_pages: docs/reference against the code. The target `update_reference` writes its tables of options and metrics.
if(TARGET hauberk_shared)
  add_test(NAME consumer COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh ${PROJECT_BINARY_DIR})
  set_tests_properties(consumer PROPERTIES LABELS house TIMEOUT 600 ${HAUBERK_COMPUTES_LONG})
  if(TARGET hauberk_tool)
    add_test(NAME examples_pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pages.py ${PROJECT_BINARY_DIR})
    set_tests_properties(examples_pages PROPERTIES LABELS tool TIMEOUT 300 ${HAUBERK_COMPUTES})
  endif()
endif()

# build_name: the commit that the tool and the provider name, however the sources came here.
add_test(NAME build_name COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_name.sh
  $<$<TARGET_EXISTS:hauberk_tool>:$<TARGET_FILE:hauberk_tool>> $<$<TARGET_EXISTS:hauberk_wsrep>:$<TARGET_FILE:hauberk_wsrep>>
  COMMAND_EXPAND_LISTS)
set_tests_properties(build_name PROPERTIES LABELS house TIMEOUT 120 SKIP_RETURN_CODE 77
  ENVIRONMENT BUILD_NAME_FILE=${PROJECT_BINARY_DIR}/generated/build_name.cpp)

add_executable(reference_tables reference_tables.cpp)
target_link_libraries(reference_tables PRIVATE hauberk_rooms)
hauberk_optimise_less(-O0 reference_tables)
set(reference_pages ${CMAKE_CURRENT_SOURCE_DIR}/reference_pages.py $<TARGET_FILE:reference_tables>)
add_custom_target(update_reference COMMAND ${reference_pages} --write COMMENT "Writing the tables in docs/reference")
if(TARGET hauberk_tool)
  add_test(NAME reference_pages COMMAND ${reference_pages} $<TARGET_FILE:hauberk_tool>)
  set_tests_properties(reference_pages PROPERTIES LABELS tool TIMEOUT 60)
endif()
