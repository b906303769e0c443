#!/usr/bin/env bash
# A table store that takes writes at all three nodes. Two clients change the same row, and the first commit wins. Then
# all nodes are killed, and come back. What is missing is built first.   examples/table_store.sh
# shellcheck source=/dev/null disable=SC2154  # nodes.sh sets `names` and `work`
source "$(dirname "${BASH_SOURCE[0]}")/nodes.sh"
prepare table_store

declare -A client_port_of connection_of
for name in "${names[@]}"; do take_ports "client_port_of[$name]"; done

start_node() {  # NAME
  mkdir -p "$work/$1"
  start "$1" "${client_port_of[$1]}" "$(options "$1" "node.state_dir=$work/$1; pc.bootstrap_expect=one,two,three")"
}
connect() {  # NAME: what `nc 127.0.0.1 PORT` would do
  local socket
  { exec {socket}<>"/dev/tcp/127.0.0.1/${client_port_of[$1]}"; } 2>/dev/null && connection_of[$1]=$socket
}
ask() {  # NAME LINE
  echo "$2" >&"${connection_of[$1]}"
  IFS= read -r answer <&"${connection_of[$1]}"
}
is_ready() { ask "$1" "SCAN accounts" && [[ $answer == OK* ]]; }
start_all() {
  for name in "${names[@]}"; do start_node "$name"; done
  for name in "${names[@]}"; do until_true connect "$name"; until_true is_ready "$name"; done
}
show() {  # NAME LINE EXPECTED_ANSWER
  ask "$1" "$2"
  printf '  %-6s %-26s %s\n' "$1:" "$2" "$answer"
  [ "$answer" = "$3" ] || fail "the answer should have been: $3"
}

start_all
echo "== what one node has acknowledged, every node shows"
show one "PUT accounts ann 100" OK
show two "GET accounts ann" "OK 100"

echo "== two clients spend the same money, and the first commit wins"
for name in one two; do
  show "$name" BEGIN OK
  show "$name" "GET accounts ann" "OK 100"
  show "$name" "PUT accounts ann 0" OK
  show "$name" "PUT accounts shop_$name 100" OK
done
show two COMMIT OK
show one COMMIT CONFLICT

echo "== all nodes are killed, and come back"
for name in "${names[@]}"; do kill_hard "$name"; done
start_all
for name in "${names[@]}"; do show "$name" "SCAN accounts" "OK ann=0 shop_two=100"; done
echo "the three tables are equal: $(sha256sum <<<"$answer" | cut -c1-16)"
