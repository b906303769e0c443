#!/usr/bin/env bash
# Tests Hauberk on Debian 13, in a folder of this machine: build/debian13, 4 GiB, kept for the next time. Needs root.
#   tests/platforms/debian13.sh [g++ | clang++ | mariadb | keys] [ctest arguments…]
# builds and tests with both compilers; then Debian's MariaDB 11.8 runs the story and the quick list of its suites with
# our provider, and keys.sh runs. Warnings are no errors there, as for any user.
#   tests/platforms/debian13.sh story | chaos | machines ARCHIVE [ARGUMENT…]    that command of tests/mariadb/run.sh
#   tests/platforms/debian13.sh fault ARCHIVE NAME [ARGUMENT…]                  likewise
# compile nothing, and test the provider and the tool in the ARCHIVE of cmake/portable.sh. Several can run at once.
set -euo pipefail
cd "$(dirname "$0")/../.."
exec </dev/null

# ---- in Debian 13 ----

build() {  # COMPILER [TARGET]
  c=gcc; [ "$1" = g++ ] || c=clang
  cmake/build.sh "$c" -DCMAKE_C_COMPILER="$c" -DCMAKE_CXX_COMPILER="$1" -DHAUBERK_BENCH=OFF ${2:+-- "$2"}
}

test_source() {  # STEP [ctest arguments…]
  cmake/install-deps.sh clang
  if [ "$1" = mariadb ]; then
    build g++ hauberk_wsrep
    tests/mariadb/run.sh --config plugin-wsrep-provider=ON story build/gcc/libhauberk_wsrep.so
    REFERENCE=/usr/lib/galera/libgalera_smm.so tests/mariadb/suites.sh build/gcc/libhauberk_wsrep.so quick
  elif [ "$1" = keys ]; then
    cmake/install-deps.sh --only openssl softhsm2 pkcs11-provider openssl-provider-fips
    build g++ hauberk_tool
    tests/security/keys.sh build/gcc/bin/hauberk
  else
    build "$1"
    tests/ctest.sh "build/$c" "${@:2}"
  fi
}

test_archive() {  # STEP [ARGUMENT…]
  # A minimal Debian lacks these, which the tests take for granted.
  cmake/install-deps.sh --only python3 openssl procps
  mkdir archive/bin  # the tests expect the two files where a build has them
  cp archive/usr/bin/hauberk archive/bin
  cp archive/usr/lib/hauberk/libhauberk_wsrep.so archive
  if [ "$1" = fault ]; then
    tests/mariadb/run.sh fault "${2:?the name of the fault}" archive/libhauberk_wsrep.so "${@:3}"
  else
    tests/mariadb/run.sh "$1" archive/libhauberk_wsrep.so "${@:2}"
  fi
}

if [ "${1:-}" = --inside ]; then
  for step in $2; do
    echo "=== $step"
    if [ -d archive ]; then test_archive "$step" "${@:3}"; else test_source "$step" "${@:3}"; fi
  done
  exit
fi

# ---- on this machine ----

steps="g++ clang++ mariadb keys" archive=
case ${1:-} in
  g++ | clang++ | mariadb | keys) steps=$1; shift ;;
  story | chaos | fault | machines) steps=$1 archive=$(realpath -e "${2:?the archive of cmake/portable.sh}"); shift 2 ;;
esac
folder=$PWD/build/debian13

cmake/install-deps.sh --only debootstrap
mkdir -p build
if [ ! -d "$folder" ]; then
  debootstrap --variant=minbase --include=ca-certificates trixie "$folder.part" >"$folder.log" 2>&1 ||
    { tail -n 20 "$folder.log" >&2; exit 1; }
  printf '#!/bin/sh\nexit 101\n' >"$folder.part/usr/sbin/policy-rc.d"  # packages start no service there
  chmod +x "$folder.part/usr/sbin/policy-rc.d"
  sed -i 'p; s/ trixie /-security trixie-security /' "$folder.part/etc/apt/sources.list"  # MariaDB's releases
  echo force-unsafe-io >"$folder.part/etc/dpkg/dpkg.cfg.d/hauberk"
  mv "$folder.part" "$folder"
fi

if [ -z "$archive" ]; then
  checkout=/checkout  # tests look for this name in what is installed: no file there has it otherwise
  mkdir -p "$folder$checkout"
  find "$folder$checkout" -mindepth 1 -maxdepth 1 ! -name build -exec rm -r {} +
else
  own=$(mktemp -d "$folder/run.XXXXXX")
  trap 'rm -rf "$own"' EXIT
  checkout=${own#"$folder"}
  chmod 755 "$own"  # the servers run as another user
  mkdir "$own/archive"
  tar --extract --file "$archive" --directory "$own/archive"
fi
git ls-files -z | tar --create --null --files-from - | tar --extract --directory "$folder$checkout"

# Not chroot: the tests make mount namespaces, which needs a root that is a mount. What is mounted ends with the command.
enter=$(cat <<'END'
mount --bind "$0" "$0"
cd "$0"
mount --rbind /dev dev; mount -t proc proc proc; mount -t sysfs sysfs sys
mount -t tmpfs -o mode=755 tmpfs run; install -d -m 1777 run/lock
pivot_root . mnt
umount --lazy /mnt
exec /usr/bin/env -i --chdir "$1" HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 "${@:2}"
END
)
unshare --mount bash -ec "$enter" "$folder" "$checkout" tests/platforms/debian13.sh --inside "$steps" "$@"
