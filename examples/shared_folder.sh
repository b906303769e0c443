#!/usr/bin/env bash
# A folder that is the same at three nodes. One stalls while the files come, and joins again with a copy. A fourth one
# copies the folder while it changes, from a node that is killed in the middle of a large file. Another one goes on with
# that file where it was. At the end all folders are equal.
#
#   examples/shared_folder.sh [FOLDER]     default: the sources beside this script
#
# HAUBERK=/path/to/hauberk and SHARED_FOLDER=/path/to/shared_folder name the programs. Otherwise they are built first.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$here/nodes.sh"
source=$(realpath -e -- "${1:-$here/../src}")
names=(zero one two four)
PROGRAM=${SHARED_FOLDER:-} prepare shared_folder

# Waits until a command says yes, for a minute at most.
until_true() {
  local end=$((SECONDS + 60))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "this did not come true within a minute: $*"
    sleep 0.1
  done
}

peers=
for name in "${names[@]}"; do peers+=,127.0.0.1:${port_of[$name]}; done

start() {  # NUMBER [MORE OPTIONS]: standard input is what it adds
  local name=${names[$1]}
  "$program" "$work/$name" "group.name=demo; node.name=$name; gmcast.listen_addr=127.0.0.1:${port_of[$name]};
    gmcast.peers=${peers:1}; socket.ssl_cert=$work/certs/$name.pem; socket.ssl_key=$work/certs/$name-key.pem;
    socket.ssl_ca=$work/certs/ca.pem; gcache.size=512K;
    pc.durable=no; ${2:-}" <&0 >"$work/$name.log" 2>&1 &  # <&0: it would get none otherwise
  pid_of[$name]=$!
}
joined() { grep -q '^joined' "$work/$1.log"; }
has_all() { [ -e "$work/$1/$last" ] && diff -r -q -x .position "$source" "$work/$1" >/dev/null 2>&1; }
all_vote() {
  local name
  for name in zero one two; do [[ $(grep '^view' "$work/$name.log" | tail -n 1) == *[0-9]", 3 votes" ]] || return 1; done
}

cp -r "$source" "$work/source"
head -c 16000000 /dev/urandom >"$work/source/large"
head -c 2000000 /dev/urandom | split --bytes 100000 - "$work/source/part-"  # more than the nodes keep in memory
source=$work/source
cd "$source"  # where the names are read
last=$(find . -type f | tail -n 1)
mkfifo "$work/names"
exec 4<>"$work/names"
start 0 pc.bootstrap=yes <"$work/names"
until_true joined zero
start 1 </dev/null
start 2 </dev/null
until_true all_vote

echo "== $(find . -type f | wc -l) files go to three nodes, of which one stalls. The others keep only 512 KiB for it"
kill -STOP "${pid_of[two]}"
find . -type f >&4
until_true has_all one
kill -CONT "${pid_of[two]}"
until_true has_all two
grep -h -e 'joins again' -e 'copied from' "$work/two.log" || echo "two has caught up without a copy"
until_true all_vote  # or the group could not lose another one

echo "== a fourth one copies the folder, and whoever gives it is killed in the middle of the large file"
start 3 </dev/null
has_begun() { [ "$(stat -c %s "$work/four.new/large~" 2>/dev/null || echo 0)" -gt 1000000 ]; }
until_true has_begun
giver=$(sed -n 's/.*copies the state of \([a-z]*\) at.*/\1/p' "$work/four.log" | head -n 1)
[ "$giver" != zero ] || giver=four  # that one hands out the names: then who takes the copy dies, and comes back
{ kill -9 "${pid_of[$giver]}"; wait "${pid_of[$giver]}"; } 2>/dev/null || true
[ "$giver" != four ] || start 3 </dev/null
find . -type f -name '*.hpp' >&4  # they change hands once more meanwhile
until_true joined four
grep -h -e 'went on with' -e 'copied from' "$work/four.log"
resumed=$(sed -n 's/^went on with large: \([0-9]*\) of 16000000 .*/\1/p' "$work/four.log")
[ "${resumed:-0}" -gt 900000 ] || fail "the large file should have gone on where it was, but only ${resumed:-0} bytes were kept"
until_true has_all four
for name in zero one two; do [ "$name" = "$giver" ] || until_true has_all "$name"; done
errors() { grep -h '^[0-9: .-]* hauberk error: ' "$@"; }
! sed '/^joined/q' "$work/four.log" | errors || fail "taking the state over is no error"
! errors "$work"/*.log | grep -v 'out of the group: ' || fail "a node has logged an error"
echo "the folders are equal: $(cd "$work/four" && find . -type f ! -name .position -exec cat {} + | sha256sum | cut -d ' ' -f 1)"
