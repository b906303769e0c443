#!/usr/bin/env bash
# Keeps two fresh Debian folders below FOLDER. `server` is what a machine boots from: systemd and MariaDB. In
# `builder` the commands on standard input run in a clone of this checkout's HEAD, and must build the packages.
# The packages end up in `server` below /srv, and what they depend on in apt's cache there. Needs root.
#   folders.sh bookworm|trixie FOLDER <COMMANDS
set -euo pipefail
suite=$1 folder=$2 commands=$(cat)
source=$(cd "$(dirname "$0")/../../.." && pwd)
older=1f13ede
exec </dev/null

within() {  # NAME COMMANDS: with this machine's network; what is mounted ends with them
  # shellcheck disable=SC2016  # for the inner shell
  unshare --mount bash -ec 'mount --rbind /dev "$0/dev"; mount -t proc proc "$0/proc"
    printf "#!/bin/sh\nexit 101\n" >"$0/usr/sbin/policy-rc.d"; chmod +x "$0/usr/sbin/policy-rc.d"  # no service starts
    chroot "$0" env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
      bash -ec "$1"
    rm "$0/usr/sbin/policy-rc.d"' "$folder/$1" "$2"
}

if [ ! -d "$folder/server" ]; then
  mkdir -p "$folder"
  rm -rf "$folder/builder" "$folder/part"
  debootstrap --variant=minbase --include=ca-certificates,sudo "$suite" "$folder/builder"
  echo force-unsafe-io >"$folder/builder/etc/dpkg/dpkg.cfg.d/hauberk"
  cp -a "$folder/builder" "$folder/part"
  within builder 'apt-get install --yes --no-install-recommends git'
  within part 'apt-get install --yes systemd-sysv dbus mariadb-server
    systemctl disable mariadb.socket mariadb-extra.socket'
  mv "$folder/part" "$folder/server"
fi

check_out() {  # COMMIT FOLDER: what was built there stays
  git init --quiet "$2"
  git -C "$2" fetch --quiet "$source" HEAD
  git -C "$2" reset --quiet --hard "$(git -C "$source" rev-parse "$1")"
}
check_out HEAD "$folder/builder/checkout"
within builder "cd /checkout; rm -rf cluster; $commands"
if ! compgen -G "$folder/builder/older/build/release/*.deb" >/dev/null; then
  check_out $older "$folder/builder/older"
  within builder 'cd /older; cmake/build.sh release -DHAUBERK_TESTS=OFF -DHAUBERK_BENCH=OFF -- hauberk_wsrep
    cd build/release; cpack'
fi
within builder 'cd /checkout; cmake/install-deps.sh --only lintian
  lintian --allow-root --fail-on none build/packages/*.deb >/lintian.txt'

rm -rf "$folder/server/srv/packages" "$folder/server/srv/older"
cp -r "$folder/builder/checkout/build/packages" "$folder/server/srv/packages"
install -D -t "$folder/server/srv/older" "$folder"/builder/older/build/release/*.deb
within server 'apt-get update
  apt-get install --yes --download-only /srv/packages/*.deb galera-arbitrator-4 cmake make man-db bash-completion'
