#!/usr/bin/env bash
# Three nodes with one map, asked in lines of text. One is killed in the middle of a client's work, and gets
# what it missed when it comes back. Then all are killed, and two go on. At the end all have the same. What is missing is built
# first.   examples/replicated_map.sh
source "$(dirname "${BASH_SOURCE[0]}")/nodes.sh"
prepare replicated_map

declare -A door_of
for name in "${names[@]}"; do take_ports "door_of[$name]"; done
join() {  # NAME [MORE OPTIONS]
  mkdir -p "$work/$1"
  start "$1" "${door_of[$1]}" "$(options "$1" "gcache.size=512K; node.state_dir=$work/$1; ${2:-}")"
}

ask() {  # NAME LINE: what `nc 127.0.0.1 PORT` would do
  exec 3<>"/dev/tcp/127.0.0.1/${door_of[$1]}"
  echo "$2" >&3
  IFS= read -r answer <&3
  exec 3>&-
}
show() {
  ask "$@"
  printf '  %-6s %-24s %s\n' "$1:" "$2" "$answer"
}
is_whole() { ask "$1" STATUS && [ "$answer" = "OK members one three two" ]; }

join one pc.bootstrap=yes
join two
join three
for name in "${names[@]}"; do until_true says "$name" '^clients'; until_true is_whole "$name"; done

echo "== what one node has acknowledged, every node has"
show one "SET colour deep blue"
show two "GET colour"

echo "== a client with a session, whose node is killed: it asks another one the same again, and it is done once"
show one OPEN
session=${answer#OK }
show one "$session/1 ADD visits 1"
kill_hard one
show two "$session/1 ADD visits 1"
show two "$session/2 ADD visits 1"

echo "== the killed node comes back after 1 MB of writes"
exec 3<>"/dev/tcp/127.0.0.1/${door_of[two]}"
text=$(printf '%1000s' | tr ' ' x)
for i in {1..1000}; do echo "SET key$i $text"; done >&3
for i in {1..1000}; do read -r answer <&3; [ "$answer" = OK ] || fail "key$i: $answer"; done
exec 3>&-
join one
until_true says one '^clients'
show one "GET visits"

echo "== all nodes are killed at once, and two come back: nothing is lost"
until_true is_whole one
show three "ADD visits 1"
for name in "${names[@]}"; do kill_hard "$name"; done
join two
join three
until_true says two '^clients'
show two "GET visits"
[ "$answer" = "OK 3" ] || fail "a write is lost"
join one
for name in "${names[@]}"; do until_true says "$name" '^clients'; done

for name in "${names[@]}"; do
  exec 3<>"/dev/tcp/127.0.0.1/${door_of[$name]}"
  echo DUMP >&3
  sed '/^OK$/q' <&3 >"$work/$name.dump"
  cmp "$work/one.dump" "$work/$name.dump" || fail "the maps of one and $name differ"
done
echo "the three maps are equal: $(sha256sum <"$work/one.dump" | cut -d ' ' -f 1)"
