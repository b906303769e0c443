# Profile-guided optimisation of the library, with GCC. cmake/optimised.sh takes both steps in one build folder.
#   HAUBERK_PROFILE=generate  the library counts what it executes, and `hauberk_training` gives it work
#   HAUBERK_PROFILE=use       it is compiled by those counts. What the training has not reached is compiled as usual
set(HAUBERK_PROFILE "" CACHE STRING "generate, use, or empty for a build without a profile")

set(flags "")
if(HAUBERK_PROFILE STREQUAL "generate")
  set(flags -fprofile-generate -fprofile-update=prefer-atomic)
  foreach(library hauberk_static hauberk_shared)
    if(TARGET ${library})
      target_link_options(${library} PUBLIC -fprofile-generate)
    endif()
  endforeach()
elseif(HAUBERK_PROFILE STREQUAL "use")
  set(flags -fprofile-use -fprofile-partial-training -Wno-missing-profile)
endif()
foreach(room IN LISTS HAUBERK_ROOMS ITEMS proto_hauberk)
  get_target_property(is_tool_only hauberk_${room} HAUBERK_TOOL_ONLY)
  if(NOT is_tool_only AND NOT room MATCHES "^(capi|mesh|startup)$")  # no commit needs them
    target_compile_options(hauberk_${room} PRIVATE ${flags})
  endif()
endforeach()

add_executable(hauberk_training EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/training/main.cpp)
target_link_libraries(hauberk_training PRIVATE hauberk_rooms)
hauberk_optimise_less(-O1 hauberk_training)
