#!/usr/bin/env bash
# Builds Hauberk's five Debian packages into build/packages, for the Debian release of this machine.
set -euo pipefail
cd "$(dirname "$0")/.."
umask 022
cmake/install-deps.sh --only tool provider git doxygen

# The API reference, for libhauberk-dev. It takes a second, so a fault shows before the long build.
cmake/reference.sh build/debian/reference

# Debian's flags that harden a program. Optimisation stays that of our release build.
export DEB_BUILD_MAINT_OPTIONS="hardening=+all reproducible=-all" DEB_CXXFLAGS_STRIP="-g -O2"
cmake/optimised.sh debian -DHAUBERK_TESTS=OFF -DHAUBERK_BENCH=OFF \
  -DCMAKE_INSTALL_PREFIX=/usr -DHAUBERK_PROVIDER_DIR=lib/hauberk \
  -DCMAKE_CXX_FLAGS="$(dpkg-buildflags --get CPPFLAGS) $(dpkg-buildflags --get CXXFLAGS)" \
  -DCMAKE_{EXE,SHARED,MODULE}_LINKER_FLAGS="$(dpkg-buildflags --get LDFLAGS)" \
  -- hauberk_static hauberk_shared hauberk_tool hauberk_wsrep

rm -rf build/packages
cpack --config build/debian/CPackConfig.cmake -B build/packages >build/debian/cpack.log 2>&1 ||
  { cat build/debian/cpack.log >&2; exit 1; }
rm -r build/packages/_CPack_Packages
ls build/packages/*.deb
