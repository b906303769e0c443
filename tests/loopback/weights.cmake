# ctest reads this after it has found the tests.

# These keep a group under load, and take about half a core. With a sanitizer they take a whole one.
set(loaded ${loopback_group_TESTS} ${loopback_hostile_TESTS} ${loopback_streams_TESTS})
list(FILTER loaded INCLUDE REGEX "Group(Reload|Anchors|Packing|Rotation)|Floods|LoadedStream")
if(loaded AND "@HAUBERK_SANITIZE@" STREQUAL "")
  set_tests_properties(${loaded} PROPERTIES PROCESSORS 2)
elseif(loaded)
  set_tests_properties(${loaded} PROPERTIES PROCESSORS 4)
endif()

# Tests that measure time run while no other test does.
set_tests_properties(loopback_group.GroupReload.NoCommitWaitsLongWhileAllLinksAreMadeAnew PROPERTIES RUN_SERIAL TRUE)
