# Profile-guided optimisation of the library and the provider, with GCC. cmake/optimised.sh takes both steps in one
# build folder.
#   HAUBERK_PROFILE=generate  they count what they execute, and `hauberk_training` gives them work
#   HAUBERK_PROFILE=use       they are compiled by those counts. What the training has not reached is compiled as usual
set(HAUBERK_PROFILE "" CACHE STRING "generate, use, or empty for a build without a profile")

set(libraries hauberk_static)
if(TARGET hauberk_shared)
  list(APPEND libraries hauberk_shared)
endif()
set(rooms "")
foreach(room IN LISTS HAUBERK_ROOMS ITEMS proto_hauberk)
  get_target_property(is_tool_only hauberk_${room} HAUBERK_TOOL_ONLY)
  if(NOT is_tool_only AND NOT room MATCHES "^(capi|mesh|startup)$")  # no commit needs them
    list(APPEND rooms hauberk_${room})
  endif()
endforeach()
set(provider "")
if(HAUBERK_WSREP)
  set(provider hauberk_wsrep_parts hauberk_proto_wsrep)
endif()

if(HAUBERK_PROFILE STREQUAL "generate")
  foreach(target IN LISTS rooms provider)
    target_compile_options(${target} PRIVATE -fprofile-generate -fprofile-update=prefer-atomic)
  endforeach()
  foreach(library IN LISTS libraries)
    target_link_options(${library} PUBLIC -fprofile-generate)
  endforeach()
elseif(HAUBERK_PROFILE STREQUAL "use")
  foreach(target IN LISTS rooms provider)
    target_compile_options(${target} PRIVATE -fprofile-use -fprofile-partial-training -Wno-missing-profile -fno-plt)
  endforeach()
  # The rooms are optimised together, and only once. The result is an ordinary object file, so the static library
  # needs no particular compiler. GCC 12 crashes if it divides that work, and wrongly warns about std::string.
  set(objects "")
  foreach(room IN LISTS rooms)
    target_compile_options(${room} PRIVATE -flto)
    list(APPEND objects $<TARGET_OBJECTS:${room}>)
  endforeach()
  add_custom_command(OUTPUT rooms.o DEPENDS ${rooms} ${objects} COMMAND_EXPAND_LISTS
    COMMAND ${CMAKE_CXX_COMPILER} -r -flto -flto-partition=one -flinker-output=nolto-rel -Wno-stringop-overflow
      -o rooms.o ${objects})
  foreach(library IN LISTS libraries)
    get_target_property(sources ${library} SOURCES)
    list(REMOVE_ITEM sources ${objects})
    set_target_properties(${library} PROPERTIES SOURCES "${sources};${PROJECT_BINARY_DIR}/rooms.o")
  endforeach()
endif()

add_executable(hauberk_training EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/training/main.cpp
  ${PROJECT_SOURCE_DIR}/bench/provider/node.cpp)
target_include_directories(hauberk_training PRIVATE ${PROJECT_SOURCE_DIR}/bench ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(hauberk_training PRIVATE hauberk_rooms ${CMAKE_DL_LIBS})
hauberk_optimise_less(-O1 hauberk_training)
if(HAUBERK_WSREP)
  add_dependencies(hauberk_training hauberk_wsrep)
endif()
