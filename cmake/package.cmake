# `cpack` in the build folder makes a Debian package of each part that is configured. deb.sh does so with Debian's
# compiler flags and folders. The files that only packages have are in debian/.
if(NOT PROJECT_IS_TOP_LEVEL OR NOT HAUBERK_INSTALL)
  return()
endif()
set(debian ${CMAKE_CURRENT_LIST_DIR}/debian)

# Each commit has a higher version than those before it, so that apt upgrades to it.
execute_process(COMMAND ${CMAKE_COMMAND} -E env TZ=UTC git --git-dir=${PROJECT_SOURCE_DIR}/.git log -1
    --date=format-local:%Y%m%d.%H%M%S --format=+git%cd.%h --abbrev=7
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set(version ${PROJECT_VERSION}${commit})
file(WRITE ${PROJECT_BINARY_DIR}/package/version ${version})  # for portable.sh
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${PROJECT_BINARY_DIR}/package/changelog
  "hauberk (${version}) unstable; urgency=medium\n\n  * The project's git history lists the changes.\n\n -- Hauberk <>  ${now}\n")
execute_process(COMMAND gzip -9nf ${PROJECT_BINARY_DIR}/package/changelog)

set(CPACK_COMPONENTS_ALL "")
macro(hauberk_package COMPONENT NAME SECTION SUMMARY TEXT)
  string(TOUPPER ${COMPONENT} part)
  list(APPEND CPACK_COMPONENTS_ALL ${COMPONENT})
  set(CPACK_DEBIAN_${part}_PACKAGE_NAME ${NAME})
  set(CPACK_DEBIAN_${part}_PACKAGE_SECTION ${SECTION})
  set(CPACK_DEBIAN_${part}_DESCRIPTION "${SUMMARY}\n${TEXT}")
  file(GLOB CPACK_DEBIAN_${part}_PACKAGE_CONTROL_EXTRA ${debian}/${COMPONENT}/*)
  install(FILES ${PROJECT_BINARY_DIR}/package/changelog.gz DESTINATION share/doc/${NAME}
    COMPONENT ${COMPONENT} EXCLUDE_FROM_ALL)
endmacro()

if(HAUBERK_SHARED)
  hauberk_package(library libhauberk1 libs "TLS-encrypted group replication library"
    "Hauberk delivers the same messages and changes of membership, in the same\norder, to all nodes of a small group.")
  hauberk_package(development libhauberk-dev libdevel "headers, static library and API reference of Hauberk"
    "With this package, C and C++ programs find Hauberk, a group replication\nlibrary, through CMake or pkg-config.")
  set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_DEPENDS
    "libhauberk1 (= ${version}), libssl-dev, libprotobuf-dev, liblz4-dev, libzstd-dev, libisal-dev, pkgconf, g++ | c++-compiler")
  # deb.sh makes these pages with reference.sh. Other builds need no Doxygen, and their package then lacks the pages.
  install(DIRECTORY ${PROJECT_BINARY_DIR}/reference/html DESTINATION share/doc/libhauberk-dev
    OPTIONAL COMPONENT development EXCLUDE_FROM_ALL)
endif()

if(HAUBERK_TOOL)
  hauberk_package(tool hauberk database "tool that sets up and inspects a Hauberk cluster"
    "The command hauberk makes certificates and configuration files, and shows\nand changes a running cluster. hauberk-change-over moves clients from a\nGalera cluster while they write. This package also has the manual.")
  set(CPACK_DEBIAN_TOOL_PACKAGE_SUGGESTS mariadb-client)  # for hauberk-change-over
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION share/doc/hauberk COMPONENT tool EXCLUDE_FROM_ALL)
  # The other pages that the manual links to.
  file(GLOB_RECURSE pages RELATIVE ${PROJECT_SOURCE_DIR} src/*.md tests/*.md bench/*.md examples/*.md
    examples/table_store/* proto/*)
  foreach(page README.md tests/mariadb/suites/differs.tsv src/tool/monitor/alerts.yml ${pages})
    get_filename_component(folder ${page} DIRECTORY)
    install(FILES ${page} DESTINATION share/doc/hauberk/${folder} COMPONENT tool EXCLUDE_FROM_ALL)
  endforeach()
  install(FILES ${debian}/hauberk-monitor.service DESTINATION lib/systemd/system COMPONENT tool EXCLUDE_FROM_ALL)

  hauberk_package(arbitrator hauberk-arbitrator database "arbitrator service for a Hauberk cluster"
    "An arbitrator votes and has no database. It lets a cluster of two MariaDB\nservers go on when one fails, as garbd does for Galera. In a durable cluster\nit stores the newest transactions, in clear unless you give it a key.")
  set(CPACK_DEBIAN_ARBITRATOR_PACKAGE_ARCHITECTURE all)
  set(CPACK_DEBIAN_ARBITRATOR_PACKAGE_DEPENDS "hauberk (= ${version}), systemd | systemd-sysusers")
  install(FILES ${debian}/hauberk-arbitrator.service DESTINATION lib/systemd/system COMPONENT arbitrator EXCLUDE_FROM_ALL)
  install(FILES ${debian}/hauberk-arbitrator.conf DESTINATION lib/sysusers.d COMPONENT arbitrator EXCLUDE_FROM_ALL)
  install(DIRECTORY DESTINATION /etc/hauberk COMPONENT arbitrator EXCLUDE_FROM_ALL)
endif()

if(HAUBERK_WSREP)
  hauberk_package(provider hauberk-wsrep database "TLS-encrypted replication provider for MariaDB"
    "A MariaDB server loads this library in place of Galera's. Installing it\nchanges nothing until the server's configuration names it.")
  set(CPACK_DEBIAN_PROVIDER_PACKAGE_SUGGESTS hauberk)
  set(CPACK_DEBIAN_PROVIDER_PACKAGE_RECOMMENDS "mariadb-server-galera | mariadb-server (<< 1:12.3)")  # the SST scripts
  set(CPACK_DEBIAN_PROVIDER_PACKAGE_ENHANCES mariadb-server)
  install(FILES ${debian}/70-hauberk.cnf DESTINATION /etc/mysql/mariadb.conf.d COMPONENT provider EXCLUDE_FROM_ALL)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_PACKAGE_CONTACT "Hauberk")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")  # it would stand before that of each package
set(CPACK_DEBIAN_PACKAGE_SOURCE hauberk)
set(CPACK_DEBIAN_PACKAGE_VERSION ${version})
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS  # whatever the umask
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_STRIP_FILES ON)
# A C++ program works only with the release that it was linked to, so its package asks for that one.
math(EXPR next_minor "${PROJECT_VERSION_MINOR} + 1")
file(WRITE ${PROJECT_BINARY_DIR}/package/shlibs
  "libhauberk 1 libhauberk1 (>= ${version}), libhauberk1 (<< ${PROJECT_VERSION_MAJOR}.${next_minor})\n")
list(APPEND CPACK_DEBIAN_LIBRARY_PACKAGE_CONTROL_EXTRA ${PROJECT_BINARY_DIR}/package/shlibs)
include(CPack)
