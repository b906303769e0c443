#!/usr/bin/env bash
# Builds the provider and the tool so that they need only glibc 2.34 and OpenSSL 3, and packs them into build/portable:
# as an archive, and as an RPM. It runs on Debian 12, since a newer C library gives newer symbols.
#   cmake/portable.sh [x86_64 | aarch64]        by default for this machine
set -euo pipefail
cd "$(dirname "$0")/.."
umask 022
here=$PWD/cmake/portable
machine=${1:-$(uname -m)}
case $machine in
  x86_64) architecture=amd64 ;;
  aarch64) architecture=arm64 ;;
  *) echo "usage: cmake/portable.sh [x86_64 | aarch64]" >&2; exit 2 ;;
esac
grep -qx VERSION_CODENAME=bookworm /etc/os-release ||
  { echo "cmake/portable.sh needs Debian 12, for example in a container" >&2; exit 1; }

build=$PWD/build/portable-$machine
triplet=$machine-linux-gnu prefix=$build/libraries
packages=(tool provider git python3 rpm autoconf automake libtool make nasm) cross=() builder=cmake/optimised.sh
if [ "$machine" != "$(uname -m)" ]; then
  builder=cmake/build.sh  # an emulator would be too slow for the training
  packages+=("g++-${triplet//_/-}" qemu-user)
  cross=(-DCMAKE_SYSTEM_NAME=Linux "-DCMAKE_SYSTEM_PROCESSOR=$machine" "-DCMAKE_CROSSCOMPILING_EMULATOR=$build/run")
fi
cmake/install-deps.sh --only "${packages[@]}"

# Debian's flags that harden a program. Optimisation stays that of our release build.
export DEB_BUILD_MAINT_OPTIONS="hardening=+all reproducible=-all" DEB_CXXFLAGS_STRIP="-g -O2" DEB_HOST_ARCH=$architecture
flags="$(dpkg-buildflags --get CPPFLAGS) $(dpkg-buildflags --get CXXFLAGS)"
"$here/libraries.sh" "$machine" "$architecture" "$prefix" "$flags"

if [ ${#cross[@]} -gt 0 ]; then  # `run PROGRAM…` runs what is built
  printf '#!/bin/sh\nexec qemu-%s -L "%s" %s --library-path "%s" "$@"\n' "$machine" "$prefix" \
    "$(echo "/usr/$triplet"/lib/ld-linux-*.so.?)" "/usr/$triplet/lib:$prefix/usr/lib/$triplet" >"$build/run"
  chmod +x "$build/run"
fi

# libgcc_s stays shared. glibc itself needs it, and a second unwinder would not understand the frames of the server's.
linking="$(dpkg-buildflags --get LDFLAGS) -static-libstdc++ -Wl,--exclude-libs,ALL -Wl,--as-needed"
PKG_CONFIG_PATH=$prefix/lib/pkgconfig $builder "portable-$machine" "${cross[@]}" \
  -DCMAKE_C_COMPILER="$triplet-gcc" -DCMAKE_CXX_COMPILER="$triplet-g++" -DCMAKE_CXX_FLAGS="$flags" \
  -DCMAKE_{EXE,MODULE}_LINKER_FLAGS="$linking" -DCMAKE_CXX_STANDARD_LIBRARIES="$prefix/lib/arc4random.o" \
  -DCMAKE_PREFIX_PATH="$prefix;$prefix/usr" -DOPENSSL_ROOT_DIR="$prefix/usr" \
  -DCMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES="$prefix/usr/include/$triplet" \
  -DProtobuf_{,LITE_}LIBRARY="$prefix/lib/libprotobuf-lite.a" -DCMAKE_SKIP_RPATH=ON \
  -DHAUBERK_{TESTS,BENCH,SHARED}=OFF -DCMAKE_INSTALL_PREFIX=/usr -DHAUBERK_PROVIDER_DIR=lib/hauberk \
  -- hauberk_tool hauberk_wsrep

files=$build/files
rm -rf "$files"
for part in tool provider arbitrator; do
  DESTDIR=$files cmake --install "$build" --component $part --strip >/dev/null
done
rm -r "${files:?}/etc" "$files"/usr/share/doc/hauberk-* "$files/usr/share/doc/hauberk/changelog.gz"  # Debian's
# The terms of all that is compiled in.
for package in libprotobuf-dev liblz4-dev libzstd-dev libcpp-httplib-dev libboost1.74-dev libfmt-dev libcli11-dev \
  nlohmann-json3-dev libutfcpp-dev libisal-dev libstdc++-12-dev; do
  install -D -m 644 "/usr/share/doc/$package/copyright" "$files/usr/share/doc/hauberk/copyright/${package%-dev}"
done

version=$(cat "$build/package/version")
echo "$version" >"$files/usr/share/doc/hauberk/version"
mkdir -p build/portable
rm -f build/portable/hauberk-*."$machine".{tar.gz,rpm}
tar --create --gzip --sort=name --owner=root:0 --group=root:0 --directory "$files" usr \
  --file "build/portable/hauberk-$version.$machine.tar.gz"
rpmbuild -bb "$here/hauberk.spec" --target "$machine-linux" --define "_topdir $build/rpm" --define "_dbpath $build/rpm/db" \
  --define "_rpmdir $PWD/build/portable" --define "hauberk_version $version" --define "hauberk_files $files" \
  >"$build/rpm.log" 2>&1 || { cat "$build/rpm.log" >&2; exit 1; }
ls build/portable/hauberk-*."$machine".*
