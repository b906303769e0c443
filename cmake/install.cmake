# `cmake --install`: the libraries, their public headers, a CMake package (`find_package(hauberk)` gives
# `hauberk::hauberk`) and hauberk.pc. What is installed can be moved: nothing in it names a folder of the
# machine it was built on.
option(HAUBERK_INSTALL "Have `cmake --install` install Hauberk" ${PROJECT_IS_TOP_LEVEL})
if(NOT HAUBERK_INSTALL)
  return()
endif()

# Where only some targets were built, what is missing is built first.
set(files "")
set(targets "")
foreach(target hauberk_static hauberk_shared hauberk_tool hauberk_wsrep)
  string(APPEND files "$<$<TARGET_EXISTS:${target}>: \"$<TARGET_FILE:${target}>\">")
  string(APPEND targets "$<$<TARGET_EXISTS:${target}>: ${target}>")
endforeach()
install(CODE "foreach(file${files})
  if(NOT EXISTS \${file})
    execute_process(COMMAND \"${CMAKE_COMMAND}\" --build \"${PROJECT_BINARY_DIR}\" --target${targets} COMMAND_ERROR_IS_FATAL ANY)
    break()
  endif()
endforeach()" ALL_COMPONENTS)

include(CMakePackageConfigHelpers)
set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/hauberk)

# One file of targets a library: who links the shared one does not need what the static one names.
foreach(kind static shared)
  if(TARGET hauberk_${kind})
    install(TARGETS hauberk_${kind} EXPORT hauberk_${kind}
      ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development
      LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library NAMELINK_COMPONENT development)
    install(EXPORT hauberk_${kind} NAMESPACE hauberk:: FILE hauberk-${kind}.cmake DESTINATION ${package_folder}
      COMPONENT development)
  endif()
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/include/hauberk DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT development)

if(HAUBERK_TOOL)
  install(PROGRAMS ${PROJECT_SOURCE_DIR}/src/tool/change-over.sh DESTINATION ${CMAKE_INSTALL_BINDIR}
    RENAME hauberk-change-over COMPONENT tool)
endif()

configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/hauberkConfig.cmake.in
  ${PROJECT_BINARY_DIR}/package/hauberkConfig.cmake INSTALL_DESTINATION ${package_folder})
# Who asks for an older 0.x compiles with this one: only what is already linked needs its own.
write_basic_package_version_file(${PROJECT_BINARY_DIR}/package/hauberkConfigVersion.cmake
  COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/package/hauberkConfig.cmake
  ${PROJECT_BINARY_DIR}/package/hauberkConfigVersion.cmake DESTINATION ${package_folder} COMPONENT development)

# From the folder of hauberk.pc back to the prefix, one `..` for each part of the way.
string(REGEX REPLACE "[^/]+" ".." up "${CMAKE_INSTALL_LIBDIR}/pkgconfig")
set(pc_prefix "\${pcfiledir}/${up}")
set(pc_run_path " -Wl,-rpath,\${libdir}")  # the loader finds the library wherever it was when the program was linked
if(CMAKE_INSTALL_PREFIX STREQUAL "/usr")
  set(pc_prefix /usr)
  set(pc_run_path "")
endif()
configure_file(${CMAKE_CURRENT_LIST_DIR}/hauberk.pc.in ${PROJECT_BINARY_DIR}/package/hauberk.pc @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/package/hauberk.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig COMPONENT development)
