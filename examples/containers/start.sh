#!/usr/bin/env bash
# Starts a server of a cluster through the official image's entrypoint, which does not recover a position after a crash.
#   hauberk-start --OPTION[=VALUE]…      the options of mariadbd
set -euo pipefail
data=/var/lib/mysql key=/etc/mysql/hauberk/server-key.pem
say() { echo "hauberk-start: $*" >&2; }

# Older versions of podman-compose do not wait for the service that makes the key.
[ -e $key ] || say "waiting for $key"
until [ -e $key ]; do sleep 0.2; done

# The tool reads a server's options from a file: hauberk status --config /tmp/server.cnf
printf '%s\n' '[mariadb]' "${@#--}" >/tmp/server.cnf

# The entrypoint would accept a data directory that it has only half prepared, in which root has no password.
if [ ! -d $data/mysql ]; then
  touch $data/unfinished
elif compgen -G "$data/hauberk.*" >/dev/null; then
  rm -f $data/unfinished
elif [ -e $data/unfinished ]; then
  say "the first start has not finished preparing $data. Remove this container and its data volume"
  exit 1
fi

# A new container uses the same process IDs again, so the SST scripts would take a stale file for a running SST.
rm -f $data/wsrep_sst.pid $data/rsync_sst.pid

# A nil UUID means that the server needs an SST in any case. After an interrupted SST, its tables may not even open.
if grep -qs '^uuid:.*[1-9a-f]' $data/grastate.dat; then
  log=$(mariadbd "$@" --wsrep-recover --skip-networking --skip-log-error --skip-silent-startup 2>&1) || { echo "$log" >&2; exit 1; }
  position=$(sed -n 's/.*WSREP: Recovered position: *//p' <<<"$log")
  [ -n "$position" ] || { echo "$log" >&2; say "mariadbd --wsrep-recover has printed no position"; exit 1; }
  say "the tables are at $position"
  set -- "$@" "--wsrep-start-position=$position"
fi

# The request counts for one start, so that no later restart forces the cluster again.
if [ -e /tmp/force-bootstrap ]; then
  rm /tmp/force-bootstrap
  say "forcing a bootstrap from this server's data"
  [ ! -e $data/grastate.dat ] || sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' $data/grastate.dat
  set -- "$@" --wsrep-new-cluster
fi

exec docker-entrypoint.sh mariadbd "$@"
