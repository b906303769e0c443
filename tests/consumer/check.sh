#!/usr/bin/env bash
# Installs a build, moves the installation elsewhere, and uses it like a stranger would: the static and the shared
# library, through CMake and pkg-config, from C++ with every compiler there is and from C alone, with no Boost,
# OpenSSL or Protobuf header in reach. Each program then is in an encrypted group with one in C and one in Python.
#   tests/consumer/check.sh BUILD_FOLDER
set -euo pipefail

build=$(cd "${1:?usage: check.sh BUILD_FOLDER}" && pwd)
source=$(cd "$(dirname "$0")/../.." && pwd)
examples=$source/examples
work=$build/consumer
fail() { echo "consumer: $*" >&2; exit 1; }

rm -rf "$work"
mkdir -p "$work"
cmake --install "$build" --prefix "$work/stage" >"$work/install.log" || fail "cmake --install failed: $(cat "$work/install.log")"
mv "$work/stage" "$work/installed"  # whoever remembers the old place is found out

found=$(grep -rlF -e "$source" -e "$build" "$work/installed" || true)
[ -z "$found" ] || fail "installed files name a folder of this machine: $found"

# Headers that the public face must not need: reading one is an error, and none may be read elsewhere.
poison=$work/poison
for header in boost/asio.hpp boost/config.hpp boost/version.hpp boost/system/error_code.hpp \
    openssl/ssl.h openssl/crypto.h openssl/err.h openssl/evp.h openssl/x509.h \
    google/protobuf/message.h google/protobuf/message_lite.h google/protobuf/stubs/common.h \
    lz4.h zstd.h fmt/core.h fmt/format.h; do
  mkdir -p "$poison/$(dirname "$header")"
  echo "#error \"<$header> is in reach of <hauberk/hauberk.hpp>\"" >"$poison/$header"
done

# The programs in README.md and docs/programming.md are compiled as they stand there: those that include a header of ours.
shown() {  # PAGE LANGUAGE HEADER
  awk -v begin="\`\`\`$2" -v header="#include <hauberk/$3>" '$0 == begin {on = 1; text = ""; next}
    /^```$/ {if (on && index(text, header)) {printf "%s", text; exit} on = 0} {text = text $0 "\n"}' "$source/$1" | grep . ||
    fail "$1 shows no program with <hauberk/$3>"
}
shown README.md cpp hauberk.hpp >"$work/shown.cpp"
shown docs/programming.md c hauberk.h >"$work/shown.c"
shown docs/programming.md cpp asio.hpp >"$work/shown_asio.cpp"

pc=$(dirname "$(find "$work/installed" -name hauberk.pc)")
[ "$pc" != . ] || fail "hauberk.pc is not installed"
export PKG_CONFIG_PATH=$pc
libraries=$(dirname "$(find "$work/installed" -name 'libhauberk.a')")
[ -e "$libraries/libhauberk.so.1" ] || fail "libhauberk.so.1 is not beside libhauberk.a"

programs=()  # that were built
# by_cmake NAME PROJECT ARGUMENTS…: builds it with each of the two libraries.
by_cmake() {
  local name=$1 from=$2 kind
  shift 2
  for kind in static shared; do
    local alone=()  # who links the shared library needs nothing of what it uses
    [ $kind = static ] || alone=(-DCMAKE_DISABLE_FIND_PACKAGE_{OpenSSL,Protobuf,PkgConfig,Threads}=TRUE)
    cmake -G Ninja -S "$from" -B "$work/$name-$kind" -DKIND=$kind -DEXAMPLES="$examples" -DCMAKE_BUILD_TYPE=Release "${alone[@]}" \
      -DCMAKE_PREFIX_PATH="$work/installed" "$@" >"$work/cmake.log" 2>&1 ||
      fail "$name: the consumer ($kind) does not configure: $(cat "$work/cmake.log")"
    cmake --build "$work/$name-$kind" >"$work/build.log" 2>&1 ||
      fail "$name: the consumer ($kind) does not build: $(cat "$work/build.log")"
    programs+=("$work/$name-$kind/consumer")
  done
}
# by_pkgconfig NAME COMMAND…: the same, the command being the compiler with its source.
by_pkgconfig() {
  local name=$1 kind flags
  shift
  for kind in static shared; do
    if [ $kind = static ]; then
      flags=$(pkg-config --cflags --libs --static hauberk | sed 's/-lhauberk/-l:libhauberk.a/')
    else
      flags=$(pkg-config --cflags --libs hauberk)
    fi
    mkdir -p "$work/$name-pkgconfig-$kind"
    # shellcheck disable=SC2086  # pkg-config's answer is a list of words
    "$@" -o "$work/$name-pkgconfig-$kind/consumer" $flags ||
      fail "$name: the consumer ($kind) does not build with pkg-config"
    programs+=("$work/$name-pkgconfig-$kind/consumer")
  done
}

for compiler in g++ clang++; do
  command -v "$compiler" >/dev/null || { echo "consumer: no $compiler here, not tried"; continue; }

  for header in "$work"/installed/include/hauberk/*; do  # each public header stands alone
    language=c++; standard=-std=c++20; hidden=$poison
    case $header in
      */asio.hpp) hidden=$work/installed/include ;;  # the one header that is there to need Boost
      *.h) language=c; standard=-std=c99 ;;
    esac
    printf '#include <hauberk/%s>\nextern int not_empty;\n' "$(basename "$header")" |
      "$compiler" -x "$language" "$standard" -Wall -Wextra \
      -Wpedantic -Werror -fsyntax-only -I "$hidden" -I "$work/installed/include" - 2>"$work/header.log" ||
      fail "$compiler: $(basename "$header") does not stand alone: $(head -n 5 "$work/header.log")"
  done
  "$compiler" -std=c++20 -Wall -Wextra -fsyntax-only -I "$poison" -I "$work/installed/include" "$work/shown.cpp" ||
    fail "$compiler: the program in README.md does not compile"
  [ "$compiler" = clang++ ] ||  # whose coroutines Boost 1.74 does not know
    "$compiler" -std=c++20 -Wall -Wextra -fsyntax-only -I "$work/installed/include" "$work/shown_asio.cpp" ||
    fail "$compiler: the program with Boost.Asio in docs/programming.md does not compile"
  read_files=$("$compiler" -std=c++20 -M -I "$poison" -I "$work/installed/include" "$examples/hello_group.cpp")
  ! grep -E '(boost|openssl|google/protobuf)/|lz4|zstd|isa-l' <<<"$read_files" ||
    fail "$compiler: <hauberk/hauberk.hpp> reads a foreign header (above)"

  by_cmake "$compiler" "$source/tests/consumer/project" -DCMAKE_CXX_COMPILER="$compiler" -DCMAKE_CXX_FLAGS="-I$poison ${CONSUMER_FLAGS:-}"
  # shellcheck disable=SC2086
  by_pkgconfig "$compiler" "$compiler" -std=c++20 ${CONSUMER_FLAGS:-} -I "$poison" "$examples/hello_group.cpp"
done

by_cmake c "$source/tests/consumer/c_project" -DCMAKE_C_FLAGS="-std=c99 -pedantic -Werror"
by_pkgconfig c cc -std=c99 -pedantic -Werror "$examples/hello_group.c"
cc -std=c99 -Wall -Wextra -pedantic -Werror -fsyntax-only -I "$work/installed/include" "$work/shown.c" ||
  fail "the program in C in docs/programming.md does not compile"

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=consumer -keyout "$work/key.pem" \
  -out "$work/cert.pem" 2>"$work/openssl.log" || fail "no certificate: $(cat "$work/openssl.log")"
. "$examples/ports.sh"
ports=()
take_ports 'ports[0]' 'ports[1]' 'ports[2]'
options() {  # NUMBER
  echo "group.name=ledger; node.name=db$1; gmcast.listen_addr=127.0.0.1:${ports[$1 - 1]};
    gmcast.peers=$(printf '127.0.0.1:%s,' "${ports[@]}"); socket.ssl_cert=$work/cert.pem; socket.ssl_key=$work/key.pem;
    node.state_dir=$(mktemp -d -p "$work"); $([ "$1" != 1 ] || echo pc.bootstrap=yes)"
}
heard() { sed -n 's/^\([0-9]\+ \).*\(hello from\)/\1\2/p' "$work/$1.out"; }  # NUMBER: hellos with their positions
# All hear all three hellos in one order, and leave.
for program in "${programs[@]}"; do
  running=()
  timeout 60 "$program" "$(options 1)" >"$work/1.out" 2>"$work/1.log" & running+=($!)
  timeout 60 "$work/c-shared/consumer" "$(options 2)" >"$work/2.out" 2>"$work/2.log" & running+=($!)
  timeout 60 python3 -B "$source/tests/capi/group.py" "$libraries/libhauberk.so.1" "$(options 3)" 'hello from db3' 3 \
    >"$work/3.out" 2>"$work/3.log" & running+=($!)
  for one in "${running[@]}"; do wait "$one" || fail "$program: a member failed: $(tail -n 5 "$work"/?.out "$work"/?.log)"; done
  [ "$(heard 1 | wc -l)" = 3 ] && [ "$(heard 2)" = "$(heard 1)" ] && [ "$(heard 3)" = "$(heard 1)" ] ||
    fail "$program: three hellos are expected, the same at C++, C and Python, got: $(tail -n 5 "$work"/?.out)"
  echo "consumer: ${program#"$work/"}, C and Python heard each other"
done

# As a subfolder of another project: that it configures, and adds nothing to what that project installs.
# tests/consumer/embed.sh builds it, at night.
cmake -G Ninja -S "$source/tests/consumer/embedding" -B "$work/embedding" -DSOURCE="$source" >"$work/cmake.log" 2>&1 ||
  fail "a project with Hauberk as a subfolder does not configure: $(cat "$work/cmake.log")"
cmake -DCMAKE_INSTALL_PREFIX="$work/embedded" -P "$work/embedding/hauberk/cmake_install.cmake" >"$work/cmake.log" 2>&1 ||
  fail "a project with Hauberk as a subfolder cannot be installed: $(cat "$work/cmake.log")"
[ -z "$(find "$work/embedded" -type f 2>"$work/cmake.log")" ] || fail "a project with Hauberk as a subfolder installs files of ours"
