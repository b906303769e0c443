#!/usr/bin/env bash
# Makes the reference of the public headers with Doxygen: FOLDER/html/index.html. What it warns of is an error. What
# says all by its name may go without a comment: operators, what every result, error code and Asio object has, and
# members of the structs for C, which are those of the C++ ones.
#   cmake/reference.sh FOLDER
set -euo pipefail
folder=$(mkdir -p "${1:?usage: cmake/reference.sh FOLDER}" && cd "$1" && pwd)
cd "$(dirname "$0")/.."
command -v doxygen >/dev/null || { echo "reference: no doxygen here, not made"; exit 77; }
rm -rf "$folder/html"  # the page of a removed class must not get into a package

# A header's opening comment becomes the page of that file. Behind namespace hauberk stand only specialisations of
# templates of std, which confuse Doxygen.
filter="sed -e '1,/^#pragma once/s,^//,//!,' -e 's,^#pragma once,//! @file,' -e 's,^/. clang-format off ./,/** @file,' \
  -e 's,^/. Hauberk for C,Hauberk for C,' -e '1s,^/. What,/** @file\n   What,' -e '/^}  .. namespace hauberk$/q'"
said=$(doxygen - 2>&1 <<END_OF_SETTINGS
PROJECT_NAME = Hauberk
PROJECT_BRIEF = "the public headers"
INPUT = include/hauberk
FILE_PATTERNS = *.hpp *.h
INPUT_FILTER = "$filter"
OUTPUT_DIRECTORY = "$folder"
STRIP_FROM_PATH = include
STRIP_FROM_INC_PATH = include
GENERATE_LATEX = NO
HAVE_DOT = NO
TYPEDEF_HIDES_STRUCT = YES
EXCLUDE_SYMBOLS = hauberk::asio_detail::* hauberk::asio_detail
JAVADOC_AUTOBRIEF = YES
MACRO_EXPANSION = YES
EXPAND_ONLY_PREDEF = YES
PREDEFINED = HAUBERK_API= HAUBERK_C_API=
QUIET = YES
END_OF_SETTINGS
) || { echo "$said"; exit 1; }
said=$(grep -v -e '[.]h:.* (variable) of ' -e ' operator' -e 'hauberk::result' -e ' make_error_' -e 'executor' -e '^$' <<<"$said" || true)
[ -z "$said" ] || { echo "$said"; exit 1; }
[ -s "$folder/html/group_8hpp.html" ] || { echo "reference: nothing was made"; exit 1; }
echo "reference: $folder/html/index.html"
