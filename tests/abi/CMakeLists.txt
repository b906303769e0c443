# Programs that were built before run with the shared library, or its version says that they do not.
if(TARGET hauberk_shared)
  add_test(NAME abi COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.py $<TARGET_FILE:hauberk_shared>)
  add_test(NAME abi.check COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_test.py $<TARGET_FILE:hauberk_shared>)
  set_tests_properties(abi abi.check PROPERTIES LABELS house SKIP_RETURN_CODE 77 ${HAUBERK_COMPUTES_LONG})
endif()
