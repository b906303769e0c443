#!/usr/bin/env bash
# Ways to a peer that are there and lead nowhere: names of which no server answers, among those of members; a network that
# loses large packets and says nothing; a process that is frozen. As root, in a network of its own.
#   HAUBERK=build/release/bin/hauberk tests/network/paths.sh
set -euo pipefail

hauberk=$(realpath "${HAUBERK:?the path of the tool}")
if [ -z "${HAUBERK_PATHS_INSIDE:-}" ]; then
  type nft >/dev/null 2>&1 || { echo "paths: nft is not installed, not checked"; exit 77; }
  unshare -nm true 2>/dev/null || { echo "paths: no network of its own without root, not checked"; exit 77; }
  HAUBERK_PATHS_INSIDE=1 exec unshare -nm bash -c 'ip link set lo up mtu 1500 && exec "$0" "$@"' "$0" "$@"
fi

folder=$(mktemp -d)
clean_up() {
  local pid
  exec 2>/dev/null  # not the shell's own words about what it ends here
  for pid in $(jobs -pr); do kill -9 "$pid" 2>/dev/null || true; done
  wait 2>/dev/null || true
  umount /etc/resolv.conf
  rm -rf "$folder"
}
trap clean_up EXIT

options() {  # NAME PORT PEERS
  echo "group.name=paths; pc.durable=no; node.name=$1; socket.ssl=no; gmcast.listen_addr=127.0.0.1:$2; gmcast.peers=$3"
}
node() {  # NAME PORT PEERS OPTIONS ARGUMENTS…
  : >"$folder/$1.log"
  "$hauberk" node --stay --log-level debug --options "$(options "$1" "$2" "$3"); ${4:-}" "${@:5}" </dev/null >/dev/null 2>"$folder/$1.log" &
}
within() {  # SECONDS NAME WORDS
  local end=$((SECONDS + $1))
  until grep -qE "$3" "$folder/$2.log"; do
    [ $SECONDS -lt $end ] || { echo "paths: $2 does not say '$3' within $1 s:"; tail -n 5 "$folder/$2.log"; exit 1; }
    sleep 0.05
  done
}

# The name server is there and silent. A lookup takes 10 s then, and there are five of them ahead of the member's.
echo "nameserver 127.0.0.1" >"$folder/resolv.conf"
mount --bind "$folder/resolv.conf" /etc/resolv.conf
nft 'add table inet f; add chain inet f in { type filter hook input priority 0; }; add rule inet f in udp dport 53 drop'
node one 24101 "" pc.bootstrap=yes
within 5 one " view "
node two 24102 a.test:1,b.test:1,c.test:1,d.test:1,e.test:1,localhost:24101
two=$!
within 5 two 'view [0-9]* of .*: (one, two|two, one)'
kill "$two"
began=$SECONDS
wait "$two" || { echo "paths: the node ends with code $?"; exit 1; }
[ $((SECONDS - began)) -lt 4 ] || { echo "paths: a node waits for names when it ends"; exit 1; }

# Small packets pass, and connecting takes no others.
nft 'add rule inet f in tcp dport 24101 meta length > 1000 drop; add rule inet f in tcp sport 24101 meta length > 1000 drop'
node three 24103 127.0.0.1:24101
within 15 three 'large ones do not: the MTU of the path'
"$hauberk" doctor --options "$(options three 24103 127.0.0.1:24101)" >"$folder/doctor.log" 2>&1 || true
grep -q 'large ones do not: the MTU of the path' "$folder/doctor.log" || { cat "$folder/doctor.log"; exit 1; }

# A process that stands still, with more on its way to it than the kernel takes. Its group would wait for a minute.
slow="evs.inactive_timeout=PT60S"
node four 24104 "" "$slow; pc.bootstrap=yes" --count 1000000 --size 200000 --rate 50
within 5 four " view "
node five 24105 127.0.0.1:24104 "$slow"
five=$!
within 10 four 'view [0-9]* of .*: (four, five|five, four)'
kill -STOP "$five"
sleep 13
kill -CONT "$five"
sleep 1
! grep "the link to five ended" "$folder/four.log" || { echo "paths: a frozen peer has lost its link"; exit 1; }
echo "paths: dead names hold nobody up, an MTU that is too large is named, and who stands still keeps its link"
