# ctest reads this after it has found the tests.

# These keep a group under load, and take about half a core. With a sanitizer they take a whole one.
set(loaded ${loopback_group_TESTS} ${loopback_hostile_TESTS} ${loopback_streams_TESTS})
list(FILTER loaded INCLUDE REGEX "Group(Reload|Anchors|Packing|Rotation)|Floods|LoadedStream")
if(loaded AND "@HAUBERK_SANITIZE@" STREQUAL "")
  set_tests_properties(${loaded} PROPERTIES PROCESSORS 2)
elseif(loaded)
  set_tests_properties(${loaded} PROPERTIES PROCESSORS 4)
endif()

# It keeps two cores busy for seconds, and each message has a deadline.
set_tests_properties(loopback_group.With/GroupPacking.NeverCostsTheQuorum/2 PROPERTIES RUN_SERIAL TRUE)

# Tests that measure time run while no other test does.
set_tests_properties(loopback_group.GroupReload.NoCommitWaitsLongWhileAllLinksAreMadeAnew
  loopback_hostile.Floods.ClientHellosFromManyAddresses PROPERTIES RUN_SERIAL TRUE)
