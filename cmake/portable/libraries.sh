#!/usr/bin/env bash
# Puts into PREFIX what cmake/portable.sh links. Debian's packages are unpacked into usr/. Three are compiled from Debian's
# sources: its static protobuf cannot go into a shared object, and it has no static cpp-httplib or ISA-L.
#   cmake/portable/libraries.sh MACHINE DEBIAN_ARCHITECTURE PREFIX COMPILER_FLAGS
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
machine=$1 architecture=$2 prefix=$3
export CC=$machine-linux-gnu-gcc CXX=$machine-linux-gnu-g++
read -ra flags <<<"$4 -O2 -DNDEBUG -fPIC -fvisibility=hidden -ffile-prefix-map=$prefix/sources/="
export CFLAGS=${flags[*]} CXXFLAGS=${flags[*]}

# The versions of this machine, whose protoc and headers of protobuf the build uses.
versions() { dpkg-query -W -f '${source:Package}=${source:Version}\n' "$@"; }
mapfile -t sources < <(versions libprotobuf-dev libcpp-httplib-dev libisal-dev)
made="${sources[*]} $(versions liblz4-dev libzstd-dev libssl-dev) $CFLAGS $(cat "$0" "$here/arc4random.c" | sha256sum)"
[ "$(cat "$prefix/made" 2>/dev/null)" != "$made" ] || exit 0
echo "Compiling for $machine: ${sources[*]}"
rm -rf "$prefix"
mkdir -p "$prefix"/{lib/pkgconfig,sources/apt/lists/partial}
cd "$prefix/sources"
exec 3>&2 >"$prefix/log" 2>&1
trap '[ $? = 0 ] || tail -n 20 "$prefix/log" >&3' EXIT

# An apt of our own asks the machine's mirrors, so that the machine needs no deb-src line and no second architecture.
# shellcheck disable=SC2016  # apt's variables
apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE) main' 'Created-By: Packages' |
  grep -E ' bookworm(-security|-updates)? ' | sort -u | sed 's/^/deb /p; s/^deb/deb-src/' >apt/sources.list
apt=(apt-get -o "Dir::Etc::SourceList=$PWD/apt/sources.list" -o Dir::Etc::SourceParts=/dev/null
  -o "Dir::State::Lists=$PWD/apt/lists" -o Dir::State::Status=/dev/null -o "Dir::Cache=$PWD/apt"
  -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture")
"${apt[@]}" update || echo "going on with the mirrors that have answered"
"${apt[@]}" source "${sources[@]}" || { echo "if a version is gone from the mirror, run apt upgrade"; exit 1; }
"${apt[@]}" download libssl3 libssl-dev liblz4-dev libzstd-dev \
  libgtest-dev libgmock-dev libboost-context1.74{.0,-dev}  # for tests/platforms/arm64.sh
for package in *.deb; do dpkg-deb --extract "$package" "$prefix"; done

cmake -S protobuf-*/ -B protobuf -G Ninja -Dprotobuf_{BUILD_TESTS,WITH_ZLIB}=OFF
ninja -C protobuf -j "$(nproc)" libprotobuf-lite
cp protobuf/libprotobuf-lite.a "$prefix/lib"

# Without its TLS and compression, which the tool does not use.
python3 cpp-httplib-*/split.py --out "$prefix/include"
"$CXX" "${flags[@]}" -c "$prefix/include/httplib.cc" -o httplib.o
"$machine-linux-gnu-ar" rcs "$prefix/lib/libcpp-httplib.a" httplib.o

(cd libisal-*/ && ./autogen.sh && ./configure --host "$machine-linux-gnu" --prefix "$prefix" --disable-shared &&
  make -j "$(nproc)" install)

cp "$prefix/usr/lib/$machine-linux-gnu"/lib{lz4,zstd}.a "$prefix/lib"
cp "$prefix"/usr/include/{lz4,zstd}*.h "$prefix/include"
for name in cpp-httplib liblz4 libzstd; do
  printf '%s\n' "Name: $name" "Description: static" "Version: 0" "Cflags: -I$prefix/include" \
    "Libs: -L$prefix/lib -l${name#lib}" >"$prefix/lib/pkgconfig/$name.pc"
done

"$CC" "${flags[@]}" -c "$here/arc4random.c" -o "$prefix/lib/arc4random.o"
echo "$made" >"$prefix/made"
