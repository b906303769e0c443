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
  -e 's,^/. Hauberk for C,Hauberk for C,' -e '1s,^/[*] \([A-Z]\),/** @file\n   \1,' -e '/^}  .. namespace hauberk$/q'"
cat >"$folder/front.dox" <<'END'
/** @mainpage
Hauberk is an encrypted group transport: all nodes receive the same messages and changes of membership, in the same order.

| to | in C++ | in C |
|---|---|---|
| join a group, broadcast and receive | hauberk::group, hauberk::config, events.hpp | hauberk.h, events.h |
| give it a log, threads or snapshots | hauberk::host, hauberk::stream | host.h |
| replicate a state from three functions | hauberk::service | service.h |
| certify transactions, and commit them in order | certification.hpp, gate.hpp | |
| use it with Boost.Asio | asio.hpp | |

The manual is in the package hauberk, under /usr/share/doc/hauberk/docs. Begin with programming.md.
*/
END
said=$(doxygen - 2>&1 <<END_OF_SETTINGS
PROJECT_NAME = Hauberk
PROJECT_BRIEF = "the public headers"
INPUT = include/hauberk "$folder/front.dox"
FILE_PATTERNS = *.hpp *.h *.dox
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
for header in include/hauberk/*; do
  name=${header##*/}
  [ -s "$folder/html/${name/./_8}.html" ] || { echo "reference: $name has no page"; exit 1; }
done
echo "reference: $folder/html/index.html"
