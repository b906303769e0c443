# Sourced by example scripts: certificates, free ports and options for three nodes, a folder for what they write,
# and an end that leaves nothing behind. `prepare PROGRAM` comes first.
#
# HAUBERK=/path/to/hauberk and PROGRAM=/path/to/the/example name the programs. Otherwise they are built first, into
# build/release.
set -euo pipefail
export LC_ALL=C
. "$(dirname "${BASH_SOURCE[0]}")/ports.sh"
names=(one two three)
declare -A port_of pid_of

fail() { echo "$(basename "$0"): $*" >&2; exit 1; }

cleanup() {
  local code=$?
  trap - EXIT
  [ $code = 0 ] || tail -n 5 "$work"/*.log >&2 || true
  exec 2>/dev/null  # not the shell's own words about what it ends here
  for pid in $(jobs -pr); do kill -9 "$pid" || true; done
  wait || true
  rm -rf "$work"
  exit $code
}

prepare() {  # PROGRAM
  local root
  root=$(dirname "${BASH_SOURCE[0]}")/..
  if [ -z "${HAUBERK:-}" ] || [ -z "${PROGRAM:-}" ]; then
    echo "== building build/release (the first time takes about 5 minutes on two cores)"
    "$root/cmake/build.sh" release -DHAUBERK_TESTS=OFF -DHAUBERK_BENCH=OFF -- hauberk_tool "$1"
  fi
  hauberk=$(realpath -e -- "${HAUBERK:-$root/build/release/bin/hauberk}")
  program=$(realpath -e -- "${PROGRAM:-$root/build/release/bin/$1}")
  work=$(mktemp -d)
  trap cleanup EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  "$hauberk" certs --ca --node "${names[@]}" --dir "$work/certs" >"$work/certs.log"
  for name in "${names[@]}"; do take_ports "port_of[$name]"; done
}

options() {  # NAME [MORE OPTIONS]
  echo "group.name=demo; node.name=$1; gmcast.listen_addr=127.0.0.1:${port_of[$1]};
    gmcast.peers=$(printf '127.0.0.1:%s,' "${port_of[@]}"); socket.ssl_cert=$work/certs/$1.pem;
    socket.ssl_key=$work/certs/$1-key.pem; socket.ssl_ca=$work/certs/ca.pem; ${2:-}"
}

start() {  # NAME ARGUMENTS…: of the program
  : >"$work/$1.out"  # now, or `says` could still read what its last process said
  "$program" "${@:2}" >"$work/$1.out" 2>"$work/$1.log" &
  pid_of[$1]=$!
}

kill_hard() {  # NAME
  { kill -9 "${pid_of[$1]}"; wait "${pid_of[$1]}"; } 2>/dev/null || true
}

says() { grep -q -- "$2" "$work/$1.out"; }  # NAME PATTERN: so far

# Waits until a command says yes, for a minute at most.
until_true() {
  local end=$((SECONDS + 60))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "this did not come true within a minute: $*"
    sleep 0.1
  done
}
