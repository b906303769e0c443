# The object library `hauberk_commit` has one function, `hauberk::build_name()`: the version and the commit, as in
# "0.4.0+1a636ae". Only the tool and the provider link it, so a new commit leaves all else as it is.
# Each build runs this file again, as a script that is given SOURCE, VERSION and FILE.
cmake_policy(VERSION 3.25)

# Only SOURCE's own .git counts, since one further up belongs to a project that has a copy of ours. Git's export-subst
# would name that project's commit, too.
function(hauberk_write_build_name SOURCE VERSION FILE)
  execute_process(COMMAND git --git-dir=${SOURCE}/.git rev-parse --verify --quiet HEAD
    RESULT_VARIABLE failure OUTPUT_VARIABLE commit ERROR_QUIET)
  set(name ${VERSION})
  if(failure EQUAL 0)
    string(SUBSTRING ${commit} 0 7 commit)
    string(APPEND name +${commit})
  endif()
  # This touches the file only if its text changes.
  file(CONFIGURE OUTPUT ${FILE} @ONLY CONTENT [[
namespace hauberk {
const char* build_name();
const char* build_name() { return "@name@"; }
}  // namespace hauberk
]])
endfunction()

if(CMAKE_SCRIPT_MODE_FILE)
  hauberk_write_build_name(${SOURCE} ${VERSION} ${FILE})
  return()
endif()

set(build_name ${PROJECT_BINARY_DIR}/generated/build_name.cpp)
hauberk_write_build_name(${PROJECT_SOURCE_DIR} ${PROJECT_VERSION} ${build_name})
add_custom_target(hauberk_find_commit BYPRODUCTS ${build_name} COMMENT "Looking up Hauberk's commit" VERBATIM
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DFILE=${build_name}
    -P ${CMAKE_CURRENT_LIST_FILE})
add_library(hauberk_commit OBJECT EXCLUDE_FROM_ALL ${build_name})
set_target_properties(hauberk_commit PROPERTIES CXX_VISIBILITY_PRESET hidden)
target_link_libraries(hauberk_commit PRIVATE hauberk_paths)
add_dependencies(hauberk_commit hauberk_find_commit)
