# Hauberk: the folder listing of src/ is the architecture, and this file is its law.
# Every room of src/ is one target that sees only the rooms named here (cmake/rooms.cmake), so an
# upward include does not compile.
cmake_minimum_required(VERSION 3.25)
get_property(HAUBERK_USER_LANGUAGES GLOBAL PROPERTY ENABLED_LANGUAGES)  # of a project that has us as a subfolder
project(hauberk VERSION 0.4.0 LANGUAGES CXX C
        DESCRIPTION "TLS-encrypted group replication transport")

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release unless told otherwise" FORCE)
endif()

option(HAUBERK_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(HAUBERK_BENCH "Build the benches" ${PROJECT_IS_TOP_LEVEL})
option(HAUBERK_TOOL "Build the hauberk command-line tool" ${PROJECT_IS_TOP_LEVEL})
option(HAUBERK_WSREP "Build the provider for MariaDB" ${PROJECT_IS_TOP_LEVEL})
option(HAUBERK_SHARED "Build the shared library beside the static one" ${PROJECT_IS_TOP_LEVEL})
option(HAUBERK_FUZZ "Build the libFuzzer targets (needs clang++)" OFF)
set(HAUBERK_SANITIZE "" CACHE STRING "Sanitizers, e.g. address,undefined or thread")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

include(GNUInstallDirs)
include(cmake/warnings.cmake)
include(cmake/sanitizers.cmake)
include(cmake/compile_time.cmake)
include(cmake/rooms.cmake)

find_package(Threads REQUIRED)
find_package(Boost 1.74 REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)
find_package(Protobuf REQUIRED)
find_path(HAUBERK_UTFCPP utf8cpp/utf8.h REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(HAUBERK_LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(HAUBERK_ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(HAUBERK_ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(HAUBERK_FMT REQUIRED fmt>=9)  # only its headers: src/base/format.cpp compiles them
include_directories(SYSTEM ${Boost_INCLUDE_DIRS} ${HAUBERK_FMT_INCLUDE_DIRS} ${HAUBERK_UTFCPP})

# Floor by floor, lowest first. `LIBS` are the only foreign libraries that a room may include.
hauberk_room(base FACE error.hpp export.hpp log.hpp result.hpp types.hpp)
set_source_files_properties(src/base/format.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # slow, and rarely changes
hauberk_room(replica ROOMS base)
hauberk_room(mesh ROOMS base)
hauberk_room(tls ROOMS base LIBS OpenSSL::SSL OpenSSL::Crypto)
hauberk_room(wire ROOMS replica mesh LIBS protobuf::libprotobuf-lite PkgConfig::HAUBERK_LZ4 PkgConfig::HAUBERK_ZSTD
  PkgConfig::HAUBERK_ISAL PROTO)
hauberk_room(startup ROOMS replica)
hauberk_room(link ROOMS wire tls)
hauberk_room(history ROOMS wire)
hauberk_room(net ROOMS link LIBS Boost::headers Threads::Threads)
hauberk_room(engine ROOMS net history startup FACE metrics.hpp verdict.hpp)
hauberk_room(api ROOMS engine FACE *)
# These two use a group by the public headers alone, as any program does.
hauberk_room(machine ROOMS wire tls LIBS OpenSSL::SSL OpenSSL::Crypto Threads::Threads FACE *)
hauberk_room(capi LIBS Threads::Threads FACE *)
target_compile_definitions(hauberk_capi PRIVATE HAUBERK_VERSION="${PROJECT_VERSION}")
# Beside the library: for the tool, the tests and the benches.
hauberk_room(authority TOOL_ONLY ROOMS tls LIBS OpenSSL::SSL OpenSSL::Crypto)
hauberk_room(inspection TOOL_ONLY ROOMS tls LIBS OpenSSL::SSL OpenSSL::Crypto)
hauberk_room(bench TOOL_ONLY ROOMS link authority LIBS Threads::Threads)
hauberk_edited_often(hauberk_replica hauberk_engine)
hauberk_optimise_less(-O1 hauberk_startup hauberk_authority hauberk_inspection)

hauberk_library()
include(cmake/install.cmake)

if(HAUBERK_TOOL OR HAUBERK_WSREP)
  include(cmake/commit.cmake)
endif()
if(HAUBERK_TOOL OR HAUBERK_WSREP)
  hauberk_proto(wsrep)
endif()
if(HAUBERK_TOOL)
  add_subdirectory(src/tool)
endif()
if(HAUBERK_TOOL AND (PROJECT_IS_TOP_LEVEL OR HAUBERK_TESTS))
  add_subdirectory(examples)
endif()
if(HAUBERK_WSREP)
  add_subdirectory(src/wsrep)
endif()
if(PROJECT_IS_TOP_LEVEL)
  include(cmake/profile.cmake)
endif()
include(cmake/package.cmake)
if(HAUBERK_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(HAUBERK_BENCH)
  add_subdirectory(bench)
endif()
