#!/usr/bin/env bash
# Who is admitted, with real addresses and names: on loopback everybody would be. As root, with a network and an
# /etc/hosts of its own. Node N has the address 10.7.0.N.
#   HAUBERK=build/release/bin/hauberk tests/network/admission.sh
set -euo pipefail

hauberk=$(realpath "${HAUBERK:?the path of the tool}")
if [ -z "${HAUBERK_ADMISSION_INSIDE:-}" ]; then
  unshare -n -m true 2>/dev/null || { echo "admission: no network of its own without root, not checked"; exit 77; }
  [ -e /etc/hosts ] || { echo "admission: this system has no /etc/hosts to mount over, not checked"; exit 77; }
  HAUBERK_ADMISSION_INSIDE=1 exec unshare -n -m "$0"
fi
ip link set lo up

folder=$(mktemp -d)
declare -A pid=()
clean_up() {
  exec 2>/dev/null  # not the shell's own words about what it ends here
  kill -9 "${pid[@]}" || true
  wait || true
  umount /etc/hosts || true
  rm -rf "$folder"
}
trap clean_up EXIT
cd "$folder"
for n in {1..9}; do ip address add "10.7.0.$n/32" dev lo; done
publish() { printf '%s\n' '127.0.0.1 localhost' "$@" >hosts; }  # LINE…
publish
mount --bind hosts /etc/hosts

fail() { tail -n 12 ./*.log; echo "admission: $*"; exit 1; }
eventually() {  # COMMAND…
  local end=$((SECONDS + 30))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "in vain: $*"
    sleep 0.05
  done
}
configure() {  # NAME NUMBER PEERS [LINE…]
  mkdir -p "$1"
  printf '%s\n' group.name=g "node.name=$1" "node.state_dir=$1" "gmcast.listen_addr=10.7.0.$2:4567" "gmcast.peers=$3" \
    gcache.size=4M evs.suspect_timeout=PT3S pc.wait_prim_timeout=PT100S "${@:4}" >"$1.cnf"
}
plain() { configure "$@" socket.ssl=no; }
with_tls() {  # NAME NUMBER PEERS
  configure "$@" socket.ssl_ca=authority/ca.pem "socket.ssl_cert=authority/$1.pem" "socket.ssl_key=authority/$1-key.pem"
}
start() {  # NAME [FLAG…]
  : >"$1.log"
  "$hauberk" node --stay --log-level debug --config "$1.cnf" "${@:2}" </dev/null >/dev/null 2>"$1.log" &
  pid[$1]=$!
}
end() {  # SIGNAL NAME…
  local name
  for name in "${@:2}"; do kill "-$1" "${pid[$name]}"; done
  for name in "${@:2}"; do
    wait "${pid[$name]}" 2>/dev/null || true
    unset "pid[$name]"
  done
}
new_group() { end KILL "${!pid[@]}"; rm -rf ./*.log ./*.cnf db? arb; }
says() { grep -q "$2" "$1.log"; }  # NAME PATTERN
is_in() { says "$1" " view [0-9]* of .*from position"; }
joins() { start "$@"; eventually is_in "$1"; }
is_refused() {  # NAME
  start "$1"
  eventually says "$1" "hauberk member allow $1\$"
  ! says "$1" "linked to" || fail "$1 has a link"
}
is_open() { [[ $("$hauberk" status --config "$1.cnf" || true) = *"The group is open"* ]]; }

echo "a group without lists is open, until a member has one"
publish '10.7.0.1 db1'
plain db1 1 ''; joins db1 --bootstrap
is_open db1 || fail "status does not say that the group is open"
plain db2 2 db1,db3; joins db2
! is_open db1 || fail "the group is still open"

echo "a host that one member lists is admitted once its name resolves"
plain db3 3 db1; is_refused db3
publish '10.7.0.1 db1' '10.7.0.3 db3'
eventually is_in db3

echo "an arbitrator that no list names is admitted by a command at a member that it does not dial"
plain arb 4 db1 pc.arbitrator=yes; is_refused arb
"$hauberk" member allow arb --config db2.cnf
eventually is_in arb

echo "after a crash of all it is known by its state file, at any address"
end KILL db1 db2 db3 arb
plain arb 5 db1 pc.arbitrator=yes
for name in db1 db2 db3 arb; do start $name; done
for name in db1 db2 db3 arb; do eventually is_in $name; done

echo "without that file its name and address count for nothing"
end TERM arb
rm -r arb; plain arb 5 db1 pc.arbitrator=yes; is_refused arb

echo "the status of a node that waits names whom it refuses"
new_group
plain db1 1 10.7.0.2; start db1
plain db3 3 10.7.0.1; is_refused db3
advises() { [[ $("$hauberk" status --config db1.cnf 2>&1 || true) = *"hauberk member allow db3"* ]]; }
eventually advises

echo "a listed name admits a node that cannot be dialled"
new_group
publish '10.7.0.1 pods' '10.7.0.2 pods'
plain db1 1 pods; joins db1 --bootstrap
plain db2 2 10.7.0.1 gmcast.listen_addr=10.7.0.2:0; joins db2

if command -v nft >/dev/null; then
  echo "two nodes that list each other join through NAT that hides both addresses"
  new_group
  nft -f - <<<'table ip hide { chain out { type nat hook postrouting priority 100; tcp dport 4567 snat to 10.7.0.9; }; }'
  plain db1 1 10.7.0.1,10.7.0.2; joins db1 --bootstrap
  plain db2 2 10.7.0.1,10.7.0.2; joins db2
  plain db3 3 10.7.0.1; is_refused db3
  nft delete table ip hide
fi

echo "a certificate of hauberk setup is admitted from any address"
new_group
publish '10.7.0.1 db1'
"$hauberk" setup db1 db2 --dir . >/dev/null
"$hauberk" certs --node watcher --dir authority >/dev/null
with_tls db1 1 db1; joins db1 --bootstrap
with_tls db2 2 db1; joins db2

echo "a monitor's may look, but neither join nor change the group, also from a listed host"
with_tls watcher 6 db1; is_refused watcher
"$hauberk" links --config watcher.cnf --peer db1 | grep db2 >/dev/null || fail "the monitor sees nothing"
for change in "member allow watcher" "member evict db2 why" "rotate socket.ssl_compression=lz4" "rotate --leaves"; do
  read -ra words <<<"$change"
  ! said=$("$hauberk" "${words[@]}" --config watcher.cnf --peer db1 2>&1) || fail "the monitor may: $change"
  [[ $said = *"only a member's may change it"* ]] || fail "$change: $said"
done

echo "gmcast.open admits it"
new_group
with_tls db1 1 db1; joins db1 --bootstrap --options gmcast.open=yes
with_tls watcher 6 db1; joins watcher
is_open db1 || fail "status does not say that the group is open"
echo "admission: all as it should be"
