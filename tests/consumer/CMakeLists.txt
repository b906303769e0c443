# consumer: the installed package, used by a project that knows nothing of ours. examples_pages: what readers paste.
# reference_pages: docs/reference against the code.
if(TARGET hauberk_shared)
  add_test(NAME consumer COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh ${PROJECT_BINARY_DIR})
  set_tests_properties(consumer PROPERTIES LABELS house TIMEOUT 600)
  if(TARGET hauberk_tool)
    add_test(NAME examples_pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pages.py ${PROJECT_BINARY_DIR})
    set_tests_properties(examples_pages PROPERTIES LABELS tool TIMEOUT 300)
    add_test(NAME reference_pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/reference_pages.py
      $<TARGET_FILE:hauberk_tool> $<TARGET_FILE:hauberk_shared>)
    set_tests_properties(reference_pages PROPERTIES LABELS tool TIMEOUT 60)
  endif()
endif()
