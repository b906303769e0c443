#!/usr/bin/env bash
# Three MariaDB servers with a wsrep provider, ours or another one: README.md has the commands.
#   tests/mariadb/run.sh story PROVIDER
set -euo pipefail
# `hauberk status` reports data on a RAM disk as a problem.
[ "$(stat -f -c %T /tmp)" != tmpfs ] || export TMPDIR=${TMPDIR:-/var/tmp}
if [[ " $* " == *" booted "* ]]; then  # its machines have their own MariaDB
  [ "$(id -u)" = 0 ] || exec sudo "$0" "$@"
  "$(dirname "$0")/../../cmake/install-deps.sh" --only debootstrap iproute2 python3
  exec python3 -B "$(dirname "$0")/main.py" "$@"
fi
packages=(mariadb-server mariadb-backup rsync socat iproute2 pv e2fsprogs)
[[ " $* " != *" tools "* ]] || "$(dirname "$0")/install.sh" "${packages[@]}" prometheus-mysqld-exporter resource-agents
[[ " $* " != *" balancers "* && " $* " != *" change-over "* ]] || "$(dirname "$0")/install.sh" haproxy
[[ " $* " != *" client-tls "* && " $* " != *" fault all "* && " $* " != *" machines "* ]] ||
  "$(dirname "$0")/install.sh" stunnel4
if [[ " $* " == *" chaos "* || " $* " == *" cuts "* || " $* " == *" durable "* || " $* " == *" machines "* ]]; then
  [ "$(id -u)" = 0 ] || exec sudo "$0" "$@"  # for namespaces and mounts
  "$(dirname "$0")/install.sh" "${packages[@]}" nftables galera-arbitrator-4
fi
"$(dirname "$0")/../../cmake/install-deps.sh" "${packages[@]}"
exec python3 -B "$(dirname "$0")/main.py" "$@"
