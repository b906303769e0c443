# What keeps a build short. src/extending.md says where the compiler's time goes.
option(HAUBERK_UNITY "Compile the files of a target together: several times as fast" ON)
set(HAUBERK_UNITY_FILES 0 CACHE STRING "How many files are compiled together; 0 is all of a target")

# hauberk_unite(TARGET): its files are compiled as one unit, so what they include is read once. Two of them cannot have
# something of the same name for themselves then. HAUBERK_UNITY=OFF finds a file that only compiles behind another one.
function(hauberk_unite TARGET)
  if(HAUBERK_UNITY)
    set_target_properties(${TARGET} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${HAUBERK_UNITY_FILES})
    target_compile_options(${TARGET} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  endif()
endfunction()

# hauberk_optimise_less(LEVEL TARGET…): for code that mostly waits. A build that does not optimise stays as it is.
function(hauberk_optimise_less LEVEL)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release,RelWithDebInfo>:${LEVEL}>)
  endforeach()
endfunction()

# hauberk_edited_often(TARGET…): where files are not all compiled together, these compile one by one, and read the
# standard library's headers once.
function(hauberk_edited_often)
  if(HAUBERK_UNITY_FILES GREATER 0)
    foreach(target IN LISTS ARGN)
      set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 1)
      target_precompile_headers(${target} PRIVATE <algorithm> <array> <atomic> <chrono> <deque> <filesystem> <functional>
        <future> <map> <memory> <mutex> <optional> <set> <span> <string> <unordered_map> <variant> <vector>)
    endforeach()
  endif()
endfunction()
