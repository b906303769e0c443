# One set of warnings for everything of ours. They are errors where we build and test ourselves (HAUBERK_WERROR), and
# nowhere else: a newer compiler that warns of something new must not stop a user's build.
option(HAUBERK_WERROR "Warnings are errors" OFF)
add_library(hauberk_warnings INTERFACE)
target_compile_options(hauberk_warnings INTERFACE
  -Wall -Wextra -Wpedantic $<$<NOT:$<BOOL:$<TARGET_PROPERTY:UNITY_BUILD>>>:-Wshadow> -Wconversion -Wsign-conversion -Wnon-virtual-dtor
  -Woverloaded-virtual -Wformat=2 -Wundef)
if(HAUBERK_WERROR)
  target_compile_options(hauberk_warnings INTERFACE -Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC sees faults that are not there: an overlap in `"text" + std::string(…)` (GCC bug 105651), a write
  # past the end in an inlined std::vector (107852), unset members of a std::variant's other alternatives.
  # The sanitizers, valgrind and clang find the real ones. Clang blames us for the casts in OpenSSL's macros.
  target_compile_options(hauberk_warnings INTERFACE
    -Wcast-qual -Wno-restrict -Wno-stringop-overflow -Wno-maybe-uninitialized)
  if(CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    target_compile_options(hauberk_warnings INTERFACE -Wno-array-bounds)
  endif()
endif()
