#!/usr/bin/env bash
# One name stands for all members, as in a headless service: a node that dials it may find itself first, and has
# to go on to the others. As root, with a network and an /etc/hosts of its own.
#   HAUBERK=build/release/bin/hauberk tests/network/own_name.sh
set -euo pipefail

hauberk=$(realpath "${HAUBERK:?the path of the tool}")
if [ -z "${HAUBERK_NAME_INSIDE:-}" ]; then
  unshare -n -m true 2>/dev/null || { echo "own_name: no network of its own without root, not checked"; exit 77; }
  [ -e /etc/hosts ] || { echo "own_name: this system has no /etc/hosts to mount over, not checked"; exit 77; }
  HAUBERK_NAME_INSIDE=1 exec unshare -n -m bash -c 'ip link set lo up && exec "$0"' "$0"
fi

folder=$(mktemp -d)
clean_up() {
  exec 2>/dev/null  # not the shell's own words about what it ends here
  kill -9 $(jobs -pr) || true
  wait || true
  umount /etc/hosts || true
  rm -rf "$folder"
}
trap clean_up EXIT
printf '127.0.0.1 localhost cluster\n127.0.0.2 cluster\n' >"$folder/hosts"
mount --bind "$folder/hosts" /etc/hosts

start() {  # NAME ADDRESS MORE
  "$hauberk" node --stay --options "group.name=own; pc.durable=no; node.name=$1; socket.ssl=no; gmcast.listen_addr=$2:24001; $3" \
    </dev/null >/dev/null 2>"$folder/$1.log" &
}
start first 127.0.0.2 pc.bootstrap=yes
start second 127.0.0.1 gmcast.peers=cluster:24001
for _ in {1..100}; do
  ! grep -q "view .*: .*first, second\|view .*: .*second, first" "$folder/second.log" || { echo "own_name: it has found the other"; exit 0; }
  sleep 0.1
done
echo "own_name: the second node does not find the first:"
cat "$folder/second.log"
exit 1
