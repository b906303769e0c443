#!/usr/bin/env bash
# A switch restarts: the network of a running group is gone for a while, without a word to anybody, and then it is
# back. The group has to be so, too, at once: not when the kernel tries its old connections again, which may take
# as long as the outage did. As root, in a network of its own.
#   HAUBERK=build/release/bin/hauberk tests/network/outage.sh [SECONDS]
set -euo pipefail

hauberk=$(realpath "${HAUBERK:?the path of the tool}")
outage=${1:-17}
if [ -z "${HAUBERK_OUTAGE_INSIDE:-}" ]; then
  unshare -n true 2>/dev/null || { echo "outage: no network of its own without root, not checked"; exit 77; }
  HAUBERK_OUTAGE_INSIDE=1 exec unshare -n bash -c 'ip link set lo up && exec "$0" "$@"' "$0" "$@"
fi

folder=$(mktemp -d)
clean_up() {
  local pid
  exec 2>/dev/null  # not the shell's own words about what it ends here
  for pid in $(jobs -pr); do kill -9 "$pid" 2>/dev/null || true; done
  wait 2>/dev/null || true
  rm -rf "$folder"
}
trap clean_up EXIT

within() {  # SECONDS WORDS: each node's log has them, after what `seen` counts
  local end=$((SECONDS + $1)) name
  for name in one two three; do
    until tail -n +"$((seen[$name] + 1))" "$folder/$name.log" | grep -q "$2"; do
      [ $SECONDS -lt $end ] || { echo "outage: $name does not say '$2' within $1 s:"; tail -n 5 "$folder/$name.log"; exit 1; }
      sleep 0.05
    done
  done
}

declare -A seen=([one]=0 [two]=0 [three]=0)
mark() { local name; for name in one two three; do seen[$name]=$(wc -l <"$folder/$name.log"); done; }

peers=127.0.0.1:24001,127.0.0.1:24002,127.0.0.1:24003
port=24001
for name in one two three; do
  touch "$folder/$name.log"
  "$hauberk" node --stay --options "group.name=outage; pc.durable=no; node.name=$name; socket.ssl=no; gmcast.peers=$peers;
    gmcast.listen_addr=127.0.0.1:$port; pc.bootstrap=$([ $name = one ] && echo yes || echo no)" \
    </dev/null >/dev/null 2>"$folder/$name.log" &
  port=$((port + 1))
  until grep -q " view " "$folder/$name.log"; do sleep 0.05; done
done
all='view [0-9]* of .*: [a-z]*, [a-z]*, [a-z]*'  # a primary view of three
within 10 "$all"

mark
ip link set lo down
within 10 "NOT PRIMARY"
sleep "$outage"
mark
ip link set lo up
within 5 "$all"
echo "outage: after ${outage} s without a network the group was back within 5 s"
