#!/usr/bin/env bash
# What strangers with good tools see of running nodes: sslscan, openssl s_client, testssl, and what a capture of
# a group's traffic has in clear: broadcasts, also while it goes over from plaintext to TLS, and the stream that
# copies a state. Ends with 0 when all of it is as it should be; says what is not, and in its last line what it
# could not look at.
#   HAUBERK=build/release/bin/hauberk tests/security/scan.sh [quick]      quick leaves testssl out (a minute of processor time a profile)
# As root it runs in a network of its own; only root may capture. Needs sslscan, tcpdump, openssl, the example
# shared_folder beside the tool and, without quick, testssl.
set -euo pipefail

hauberk=$(realpath "${HAUBERK:?the path of the tool}")
if [ -z "${HAUBERK_SCAN_INSIDE:-}" ] && unshare -n true 2>/dev/null; then
  HAUBERK_SCAN_INSIDE=1 exec unshare -n bash -c 'ip link set lo up && exec "$0" "$@"' "$0" "$@"
fi

folder=$(mktemp -d)
started=()
capture=
failed=0
skipped=
clean_up() {
  for one in "${started[@]}" $capture; do kill "$one" 2>/dev/null || true; done
  wait 2>/dev/null || true
  rm -rf "$folder"
}
trap clean_up EXIT

bad() { echo "BAD   $1"; failed=1; }
check() {  # WORDS COMMAND…
  local words=$1
  shift
  if "$@" >/dev/null; then echo "good  $words"; else bad "$words"; fi
}
eventually() {  # COMMAND…: within 20 s
  for _ in $(seq 200); do
    if "$@" 2>/dev/null; then return 0; fi
    sleep 0.1
  done
  return 1
}
. "$(dirname "$0")/../../examples/ports.sh"

"$hauberk" certs --ca --node db1 db2 tester --dir "$folder" >/dev/null

# options NAME PORT PEERS [MORE]: of a node.
options() {
  echo "group.name=scan; pc.durable=no; node.name=$1; gmcast.listen_addr=127.0.0.1:$2; gmcast.peers=$3; handshake.pending_max=65535;
    socket.ssl_cert=$folder/$1.pem; socket.ssl_key=$folder/$1-key.pem; socket.ssl_ca=$folder/ca.pem; ${4:-}"
}
# node NAME PORT PEERS MORE ARGUMENTS…: runs one; its output is NAME.out and NAME.log.
node() {
  local name=$1 port=$2 peers=$3 more=$4 first=()
  shift 4
  [ -n "$peers" ] || first=(--bootstrap)
  rm -f "$folder/$name.out"
  "$hauberk" node --stay "${first[@]}" "$@" --options "$(options "$name" "$port" "$peers" "$more")" \
    </dev/null >"$folder/$name.out" 2>"$folder/$name.log" &
  started+=($!)
  eventually grep -q "view " "$folder/$name.out" || { cat "$folder/$name.log"; bad "$name is up"; exit 1; }
}
stop_nodes() {
  for one in "${started[@]}"; do kill "$one" 2>/dev/null || true; done
  wait "${started[@]}" 2>/dev/null || true
  started=()
}

# ---- captures: db2 broadcasts numbered payloads, "db2 4711 ...", 500 a second ----

sending=(--count 1000000 --rate 500 --size 64)
delivered() { sed -n 's/^[0-9]* db2: db2 \([0-9]*\) .*/\1/p' "$folder/db1.out"; }
# in_clear [BYTE]: how many of them the capture shows from there on.
in_clear() { tail -c "+$((${1:-0} + 1))" "$folder/capture" | { grep -a -o 'db2 [0-9]* \.\.\.' || true; } | wc -l; }
more_came() { [ "$(delivered | wc -l)" -ge "$1" ]; }
captured() { [ "$(stat -c %s "$folder/capture")" -gt "$1" ]; }

# What travels from or to two new ports is written down.
begin_capture() {
  take_ports port other
  : >"$folder/capture"
  tcpdump -Z root -i lo --immediate-mode -U -s 0 -w "$folder/capture" "port $port or port $other" 2>"$folder/tcpdump.log" &
  capture=$!
  eventually grep -q "listening on" "$folder/tcpdump.log" || { cat "$folder/tcpdump.log"; bad "tcpdump listens"; exit 1; }
}
# capturing [MORE]: both nodes run with it.
capturing() {
  begin_capture
  node db1 "$port" "" "$1"
  node db2 "$other" "127.0.0.1:$port" "$1" "${sending[@]}"
  eventually more_came 200 || bad "the payloads are delivered"
}
end_capture() {
  eventually captured 20000 || bad "the capture has the group's traffic"
  stop_nodes
  kill "$capture"
  wait "$capture" 2>/dev/null || true
  capture=
}

# folder_node NAME PORT PEERS MORE <FILES: one of the example whose state is a folder.
folder_node() {
  (cd "$folder/given" && exec "$(dirname "$hauberk")/shared_folder" "$folder/of-$1" "$(options "$@")") \
    <&0 >"$folder/$1.out" 2>"$folder/$1.log" &
  started+=($!)
}
# copying MORE: db2 is new, and db1's history too short, so it copies db1's folder of such payloads over a stream.
copying() {
  local more="$1; gcache.size=512K"
  rm -rf "$folder"/of-* "$folder/given"
  mkdir "$folder/given"
  seq -f 'db2 %.0f ...' 100000 | split -C 100K - "$folder/given/part-"
  begin_capture
  folder_node db1 "$port" "" "$more; pc.bootstrap=yes" < <(ls "$folder/given")
  eventually diff -r -x .position "$folder/given" "$folder/of-db1" >/dev/null || { cat "$folder/db1.log"; bad "db1 has the folder"; }
  folder_node db2 "$other" "127.0.0.1:$port" "$more" </dev/null
  eventually grep -q "copied from db1: 1[0-9]* bytes" "$folder/db2.out" || { cat "$folder/db2.log"; bad "db2 copies the folder"; }
  end_capture
}

capture_all() {
  local from one
  capturing socket.ssl=yes
  end_capture
  check "under TLS a capture shows no payload ($(in_clear) of $(delivered | wc -l))" test "$(in_clear)" -eq 0

  capturing socket.ssl=no
  "$hauberk" rotate --options "$(options db1 "$port" "" socket.ssl=no)" socket.ssl=yes >"$folder/rotate.log" 2>&1 ||
    { cat "$folder/rotate.log"; bad "the group goes over to TLS"; }
  for one in db1 db2; do
    eventually grep -q 'policy activated' "$folder/$one.out" || bad "$one has the activating entry"
  done
  # What was under way at that moment is written down by now.
  eventually more_came $(($(delivered | wc -l) + 50)) || bad "the load goes on"
  from=$(stat -c %s "$folder/capture")
  eventually more_came $(($(delivered | wc -l) + 500)) || bad "the load outlasts it"
  end_capture
  check "from plaintext to TLS: before it payloads are seen ($(in_clear) of $(delivered | wc -l))" test "$(in_clear)" -gt 100
  check "after the activating entry none is, in $(($(stat -c %s "$folder/capture") - from)) bytes" test "$(in_clear "$from")" -eq 0

  copying socket.ssl=no
  check "in plaintext the stream that copies a state is seen ($(in_clear) payloads)" test "$(in_clear)" -gt 50000
  copying socket.ssl=yes
  check "under TLS it is not ($(in_clear) in $(stat -c %s "$folder/capture") bytes)" test "$(in_clear)" -eq 0
}

echo "=== capture"
if [ "$(id -u)" -ne 0 ]; then
  skipped="no traffic was captured, which needs root"
elif ! tcpdump -i lo -L >/dev/null 2>"$folder/tcpdump.log"; then
  skipped="no traffic was captured: $(tail -n 1 "$folder/tcpdump.log")"
else
  capture_all
fi
[ -z "$skipped" ] || echo "SKIPPED $skipped"

# ---- what a node offers ----

same() { diff <(printf "%s\n" "$@" | sort) <(sort "$folder/some") >&2; }
client() { timeout 10 openssl s_client -connect "$at" -CAfile "$folder/ca.pem" "$@" </dev/null >"$folder/client" 2>&1 || true; }
own=(-cert "$folder/tester.pem" -key "$folder/tester-key.pem")

# offers VERSION SUITES GROUPS: that and nothing else.
offers() {
  local version=$1 old
  sslscan --no-colour "--certs=$folder/tester.pem" "--pk=$folder/tester-key.pem" "$at" >"$folder/sslscan"
  grep -E '^(SSL|TLS)v[0-9.]+ +enabled' "$folder/sslscan" | awk '{print $1}' >"$folder/some"
  check "$version alone is spoken" same "$version"
  sed -n '/Supported Server Cipher/,/^$/p' "$folder/sslscan" | awk '/TLSv|SSLv/ {print $5}' >"$folder/some"
  check "the suites are those of the profile" same $2
  sed -n '/Key Exchange Group/,/^$/p' "$folder/sslscan" | awk '/TLSv/ {print $4}' | grep -v -i mlkem >"$folder/some" || true
  check "the groups are those of the profile" same $3
  check "renegotiation is not supported" grep -q "Session renegotiation not supported" "$folder/sslscan"
  check "heartbleed is not" grep -q "$version not vulnerable to heartbleed" "$folder/sslscan"

  client "${own[@]}"
  check "a good certificate gets $version" grep -q "New, $version" "$folder/client"
  check "no compression" grep -q "Compression: NONE" "$folder/client"
  check "no session ticket, so no resumption and no early data" bash -c "! grep -q -i 'session ticket' '$folder/client'"
  for old in tls1 tls1_1 tls1_2 tls1_3; do
    [ "$old" != "${version/TLSv1./tls1_}" ] || continue
    client "${own[@]}" "-$old"
    check "no handshake with -$old" grep -q "Cipher is (NONE)" "$folder/client"
  done
  printf 'x%.0s' $(seq 4096) | timeout 10 openssl s_client -connect "$at" -quiet >"$folder/client" 2>/dev/null || true
  check "without a certificate not one byte of the group" test ! -s "$folder/client"
}

# What certificates of a private CA imply by themselves; the exit code of testssl is not the verdict.
implied="cert_subjectAltName cert_trust cert_chain_of_trust cert_validityPeriod cert_revocation DNS_CAArecord"
# All that can be a finding. The list of each single cipher and the simulated browsers never are; it is a shell script, and they cost it a
# third of its time. The rest takes a minute of one processor for a profile, however fast the node is.
sections=(--protocols --std --fs --server-preference --server-defaults --vulnerable)
test_ssl() {
  local severity id finding
  rm -f "$folder/testssl.json"  # of the profile before; Debian's version does not know --overwrite
  testssl --quiet --color 0 --warnings off "${sections[@]}" --jsonfile "$folder/testssl.json" "$at" </dev/null >"$folder/testssl.txt" 2>&1 || true
  check "testssl came to its end" grep -q "Done " "$folder/testssl.txt"
  check "and looked at much" test "$(grep -c '"id"' "$folder/testssl.json")" -gt 70
  # One finding is several lines, id before severity.
  awk -F'"' '$2 == "id" {id = $4} $2 == "severity" {severity = $4} $2 == "finding" {print severity, id, $4}' \
    "$folder/testssl.json" | grep -E '^(LOW|MEDIUM|HIGH|CRITICAL) ' >"$folder/findings" || true
  while read -r severity id finding; do
    case " $implied " in
      *" ${id%% *} "*) echo "      $severity $id, as any certificate of a private CA: $finding" ;;
      *) bad "testssl: $severity $id: $finding" ;;
    esac
  done <"$folder/findings"
}

# look NAME MORE VERSION SUITES GROUPS: a node with these options.
look() {
  echo "=== $1"
  local port
  take_ports port
  at=127.0.0.1:$port
  node db1 "$port" "" "$2"
  offers "$3" "$4" "$5"
  [ "$quick" = quick ] || test_ssl
  check "and the node goes on" kill -0 "${started[0]}"
  stop_nodes
}
quick=${1:-}
look "the standard profile" "" TLSv1.3 "TLS_AES_128_GCM_SHA256 TLS_AES_256_GCM_SHA384 TLS_CHACHA20_POLY1305_SHA256" \
  "secp256r1 secp384r1 x25519"
look "socket.ssl_profile=strict" "socket.ssl_profile=strict" TLSv1.3 "TLS_AES_128_GCM_SHA256 TLS_AES_256_GCM_SHA384" \
  "secp256r1 secp384r1"
# There a client that knows one group alone must know that of the certificate, too.
look "TLS 1.2 alone" "socket.ssl_min_version=1.2; socket.ssl_max_version=1.2" TLSv1.2 \
  "ECDHE-ECDSA-AES128-GCM-SHA256 ECDHE-ECDSA-AES256-GCM-SHA384 ECDHE-ECDSA-CHACHA20-POLY1305" secp256r1

if [ $failed -eq 0 ] && [ -n "$skipped" ]; then
  echo "scan: SKIPPED in part, $skipped; all else as it should be"
elif [ $failed -eq 0 ]; then
  echo "scan: all as it should be"
fi
exit $failed
