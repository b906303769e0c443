# The fast tests of `hauberk monitor`, as a process. run.sh has the slow ones.
if(HAUBERK_TOOL)
  foreach(part group server segments)
    add_test(NAME monitor_${part} COMMAND python3 -B -m unittest --verbose ${part}_test
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(monitor_${part} PROPERTIES LABELS tool TIMEOUT 240
      ENVIRONMENT "HAUBERK=$<TARGET_FILE:hauberk_tool>")
  endforeach()
endif()
