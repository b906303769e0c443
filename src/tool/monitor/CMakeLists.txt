# `hauberk monitor`. The files of page/ become string literals in a generated source file.
set(type_html "text/html")
set(type_css "text/css")
set(type_js "text/javascript")
set(type_svg "image/svg+xml")
file(GLOB page_files CONFIGURE_DEPENDS page/*.html page/*.css page/*.js page/*.svg)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page_files})
set(PAGE_FILES "")
foreach(file IN LISTS page_files)
  get_filename_component(name ${file} NAME)
  string(REGEX REPLACE ".*\\." "" extension ${name})
  string(REPLACE "index.html" "" path "/${name}")
  file(READ ${file} content)
  string(APPEND PAGE_FILES "{\"${path}\", \"${type_${extension}}\", R\"embedded(${content})embedded\"},\n")
endforeach()
file(CONFIGURE OUTPUT page_files.cpp @ONLY CONTENT [[
#include "tool/monitor/web/documents.hpp"
std::span<const hauberk::tool::monitor::page_file> hauberk::tool::monitor::page_files() {
  static const page_file files[] = {@PAGE_FILES@};
  return files;
}
]])
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

file(GLOB sources CONFIGURE_DEPENDS *.cpp web/*.cpp)
add_library(hauberk_monitor STATIC ${sources} ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp)
target_link_libraries(hauberk_monitor PUBLIC hauberk_tool_parts)
hauberk_unite(hauberk_monitor)
