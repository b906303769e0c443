#!/usr/bin/env bash
# Builds and tests Hauberk on Debian 13, with both compilers, in a folder of this machine: build/debian13, 4 GiB, kept for
# the next time; then its MariaDB runs the story and the quick list of its suites with our provider, and keys.sh
# runs. Needs root.
# Warnings are no errors there, as for any user.
#   tests/debian13.sh [g++ | clang++ | mariadb | keys] [ctest arguments…]
set -euo pipefail
cd "$(dirname "$0")/.."
exec </dev/null
steps="g++ clang++ mariadb keys"
case ${1:-} in g++ | clang++ | mariadb | keys) steps=$1; shift ;; esac
folder=$PWD/build/debian13

cmake/install-deps.sh debootstrap
mkdir -p build
if [ ! -d "$folder" ]; then
  debootstrap --variant=minbase --include=ca-certificates trixie "$folder.part" >"$folder.log" 2>&1 ||
    { tail -n 20 "$folder.log" >&2; exit 1; }
  printf '#!/bin/sh\nexit 101\n' >"$folder.part/usr/sbin/policy-rc.d"  # packages start no service there
  chmod +x "$folder.part/usr/sbin/policy-rc.d"
  echo force-unsafe-io >"$folder.part/etc/dpkg/dpkg.cfg.d/hauberk"
  mv "$folder.part" "$folder"
fi
mkdir -p "$folder/checkout"
find "$folder/checkout" -mindepth 1 -maxdepth 1 ! -name build -exec rm -r {} +
git ls-files -z | tar --create --null --files-from - | tar --extract --directory "$folder/checkout"

inside=$(cat <<'END'
set -euo pipefail
mount --bind /dev "$0/dev"; mount --bind /dev/pts "$0/dev/pts"; mount -t proc proc "$0/proc"; mount -t sysfs sysfs "$0/sys"
exec chroot "$0" /usr/bin/env -i HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 bash -euo pipefail -c '
  cd /checkout  # tests look for this name in what is installed: no file there has it otherwise
  cmake/install-deps.sh clang
  steps=$1; shift
  build() {  # COMPILER [TARGET]
    c=gcc; [ "$1" = g++ ] || c=clang
    cmake/build.sh "$c" -DCMAKE_C_COMPILER="$c" -DCMAKE_CXX_COMPILER="$1" -DHAUBERK_BENCH=OFF ${2:+-- "$2"}
  }
  for step in $steps; do
    echo "=== $step"
    if [ "$step" = mariadb ]; then
      build g++ hauberk_wsrep
      tests/mariadb/run.sh --config plugin-wsrep-provider=ON story build/gcc/libhauberk_wsrep.so
      REFERENCE=/usr/lib/galera/libgalera_smm.so tests/mariadb/suites.sh build/gcc/libhauberk_wsrep.so quick
    elif [ "$step" = keys ]; then
      cmake/install-deps.sh --only openssl softhsm2 pkcs11-provider openssl-provider-fips
      build g++ hauberk_tool
      tests/keys.sh build/gcc/bin/hauberk
    else
      build "$step"
      tests/ctest.sh "build/$c" "$@"
    fi
  done' bash "$@"
END
)
unshare --mount bash -c "$inside" "$folder" "$steps" "$@"  # what is mounted ends with it
