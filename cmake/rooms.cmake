# The rooms of src/: how they become targets that cannot see each other, and how they become one library.
#
# hauberk_room(NAME [TOOL_ONLY] [ROOMS lower...] [LIBS foreign...] [FACE public headers...] [PROTO])
#
# A room is a folder of src/ and one object library. Its include path is a folder in the build tree
# that holds a link to this room alone, and it inherits the paths of the rooms it names: a header of
# any other room cannot be found, so the compiler itself refuses an upward include. LIBS stay private to
# the room that lists them. tests/tidy proves both. A room that is TOOL_ONLY is no part of the library, and no
# room of the library may name it.
set(HAUBERK_ROOMS "" CACHE INTERNAL "")

# No path of the build machine ends up in a binary: assertions and sanitizers speak of "src/replica/core.cpp".
# The last map that fits wins.
add_library(hauberk_paths INTERFACE)
target_compile_options(hauberk_paths INTERFACE -ffile-prefix-map=${PROJECT_SOURCE_DIR}/=
  -ffile-prefix-map=${PROJECT_BINARY_DIR}/= -ffile-prefix-map=${PROJECT_BINARY_DIR}/rooms/=)

# Boost under another name: a program that links the static library may use another version of it, and what is
# inline there and here would be one function.
add_library(hauberk_own_boost INTERFACE)
target_compile_definitions(hauberk_own_boost INTERFACE boost=hauberk_boost BOOST_NO_USER_CONFIG
  BOOST_ASIO_DISABLE_BOOST_DATE_TIME)

function(hauberk_room NAME)
  cmake_parse_arguments(ARG "PROTO;TOOL_ONLY" "" "ROOMS;LIBS;FACE" ${ARGN})
  set(root ${PROJECT_BINARY_DIR}/rooms/${NAME})
  file(MAKE_DIRECTORY ${root}/hauberk)
  file(CREATE_LINK ${PROJECT_SOURCE_DIR}/src/${NAME} ${root}/${NAME} SYMBOLIC)
  if(ARG_FACE STREQUAL "*")
    file(GLOB headers RELATIVE ${PROJECT_SOURCE_DIR}/include/hauberk CONFIGURE_DEPENDS
         ${PROJECT_SOURCE_DIR}/include/hauberk/*)
  else()
    set(headers ${ARG_FACE})
  endif()
  foreach(header IN LISTS headers)
    file(CREATE_LINK ${PROJECT_SOURCE_DIR}/include/hauberk/${header} ${root}/hauberk/${header} SYMBOLIC)
  endforeach()

  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/${NAME}/*.cpp
       ${PROJECT_SOURCE_DIR}/src/${NAME}/*.hpp)
  set(target hauberk_${NAME})
  add_library(${target} OBJECT ${sources})
  target_include_directories(${target} PUBLIC $<BUILD_INTERFACE:${root}>)
  target_link_libraries(${target} PRIVATE hauberk_warnings hauberk_paths hauberk_own_boost ${ARG_LIBS})
  set_target_properties(${target} PROPERTIES CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON)
  set(sees ${ARG_ROOMS})
  set_target_properties(${target} PROPERTIES HAUBERK_TOOL_ONLY ${ARG_TOOL_ONLY} EXCLUDE_FROM_ALL ${ARG_TOOL_ONLY})
  foreach(room IN LISTS ARG_ROOMS)
    get_target_property(is_tool_only hauberk_${room} HAUBERK_TOOL_ONLY)
    if(is_tool_only AND NOT ARG_TOOL_ONLY)
      message(FATAL_ERROR "src/${NAME} is part of the library, so it cannot use src/${room}, which is TOOL_ONLY")
    endif()
    target_link_libraries(${target} PUBLIC hauberk_${room})
    get_target_property(lower hauberk_${room} HAUBERK_SEES)
    list(APPEND sees ${lower})
  endforeach()
  list(REMOVE_DUPLICATES sees)
  set_target_properties(${target} PROPERTIES HAUBERK_SEES "${sees}")
  hauberk_unite(${target})
  if(ARG_PROTO)
    hauberk_proto(hauberk)
    target_link_libraries(${target} PRIVATE hauberk_proto_hauberk)
  endif()
  set(HAUBERK_ROOMS ${HAUBERK_ROOMS} ${NAME} CACHE INTERNAL "")
endfunction()

# Generated protobuf code of proto/STEM.proto is compiled apart from ours: it does not have to please our warnings. It
# lies in `proto/` below its include path, so that ours reads `#include "proto/STEM.pb.h"`.
function(hauberk_proto STEM)
  set(file ${PROJECT_SOURCE_DIR}/proto/${STEM}.proto)
  set(out ${PROJECT_BINARY_DIR}/generated)
  file(MAKE_DIRECTORY ${out}/proto)
  add_custom_command(OUTPUT ${out}/proto/${STEM}.pb.cc ${out}/proto/${STEM}.pb.h
    COMMAND protobuf::protoc --cpp_out=lite:${out}/proto -I ${PROJECT_SOURCE_DIR}/proto ${file}
    DEPENDS ${file} COMMENT "protoc ${STEM}.proto")
  set(made hauberk_proto_${STEM})
  add_library(${made} OBJECT ${out}/proto/${STEM}.pb.cc ${out}/proto/${STEM}.pb.h)
  target_include_directories(${made} SYSTEM PUBLIC $<BUILD_INTERFACE:${out}>)
  target_link_libraries(${made} PRIVATE hauberk_paths PUBLIC protobuf::libprotobuf-lite)
  set_target_properties(${made} PROPERTIES CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON)
endfunction()

# All rooms in one library: `hauberk_static`, and from the same objects `hauberk_shared`, which exports what
# cmake/exports.map lists. `hauberk::hauberk` is the static one unless BUILD_SHARED_LIBS says otherwise;
# `hauberk_rooms` is it with the TOOL_ONLY rooms and every room's headers, for the tool, tests and benches.
#
# The name libhauberk.so.1 stands for the C face, which only grows. The C++ face changes with every 0.x: its symbols
# carry that number, so that the loader refuses a program that was built for another. tests/abi checks both.
function(hauberk_library)
  set(objects $<TARGET_OBJECTS:hauberk_proto_hauberk>)
  set(tool_objects "")
  set(paths "")
  foreach(room IN LISTS HAUBERK_ROOMS)
    get_target_property(is_tool_only hauberk_${room} HAUBERK_TOOL_ONLY)
    if(is_tool_only)
      list(APPEND tool_objects $<TARGET_OBJECTS:hauberk_${room}>)
    else()
      list(APPEND objects $<TARGET_OBJECTS:hauberk_${room}>)
    endif()
    list(APPEND paths ${PROJECT_BINARY_DIR}/rooms/${room})
  endforeach()
  set(foreign OpenSSL::SSL OpenSSL::Crypto protobuf::libprotobuf-lite PkgConfig::HAUBERK_LZ4
      PkgConfig::HAUBERK_ZSTD PkgConfig::HAUBERK_ISAL Threads::Threads)

  add_library(hauberk_static STATIC ${objects})
  set(libraries hauberk_static)
  if(BUILD_SHARED_LIBS OR (HAUBERK_SHARED AND NOT HAUBERK_SANITIZE AND NOT HAUBERK_FUZZ))
    set(HAUBERK_CXX_ABI ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})
    set(exports ${PROJECT_BINARY_DIR}/exports.map)
    configure_file(${PROJECT_SOURCE_DIR}/cmake/exports.map.in ${exports} @ONLY)
    add_library(hauberk_shared SHARED ${objects})
    set_target_properties(hauberk_shared PROPERTIES SOVERSION 1 LINK_DEPENDS ${exports})
    # nodelete: threads, functions for the end of the process and OpenSSL's own state outlive a dlclose.
    target_link_options(hauberk_shared PRIVATE -Wl,--version-script=${exports} -Wl,-z,nodelete -Wl,-z,defs)
    list(APPEND libraries hauberk_shared)
    add_dependencies(hauberk_static hauberk_shared)  # the same objects: whoever builds one of them can install both
  endif()
  foreach(library IN LISTS libraries)
    string(REPLACE hauberk_ "" kind ${library})
    add_library(hauberk::${kind} ALIAS ${library})
    target_include_directories(${library} PUBLIC
      $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
    target_link_libraries(${library} PRIVATE ${foreign})
    set_target_properties(${library} PROPERTIES LINKER_LANGUAGE CXX OUTPUT_NAME hauberk EXPORT_NAME ${kind})
    if(PROJECT_IS_TOP_LEVEL OR CXX IN_LIST HAUBERK_USER_LANGUAGES)  # a project in C alone knows no such thing
      target_compile_features(${library} INTERFACE $<BUILD_INTERFACE:cxx_std_20>)
    endif()
  endforeach()
  if(BUILD_SHARED_LIBS)
    add_library(hauberk::hauberk ALIAS hauberk_shared)
  else()
    add_library(hauberk::hauberk ALIAS hauberk_static)
  endif()

  add_library(hauberk_tool_rooms STATIC EXCLUDE_FROM_ALL ${tool_objects})
  set_target_properties(hauberk_tool_rooms PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(hauberk_tool_rooms PRIVATE hauberk_static)

  add_library(hauberk_rooms INTERFACE)
  target_include_directories(hauberk_rooms INTERFACE ${paths})
  target_include_directories(hauberk_rooms SYSTEM INTERFACE ${PROJECT_BINARY_DIR}/generated)
  target_link_libraries(hauberk_rooms INTERFACE hauberk_tool_rooms hauberk_static hauberk_warnings hauberk_paths
    hauberk_own_boost Boost::headers ${foreign})
endfunction()
