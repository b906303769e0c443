#!/usr/bin/env bash
# Three stock MariaDB servers replicate over mutual TLS, with HAProxy in front, all on 127.0.0.1: certificates by plain
# openssl, clients over TLS, a server that is killed and comes back, certificates renewed while everybody writes.
#
#   examples/mariadb_cluster.sh           plays it and leaves nothing behind: a minute
#   examples/mariadb_cluster.sh --keep    leaves the cluster running, and says how to use it and how to end it
#
# As root it installs missing packages, without their services; anybody else is told the command. A MariaDB that this
# machine has already is not touched. The provider is built first, unless PROVIDER=/path/to/libhauberk_wsrep.so names one.
set -euo pipefail
export LC_ALL=C
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

usage() {
  sed -n '2,/^[^#]/s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" | grep -v '^set '
  exit "$1"
}
keep=no
case ${1:-} in
  '') ;;
  --keep) keep=yes ;;
  -h | --help) usage 0 ;;
  *) echo "mariadb_cluster.sh: unknown argument '$1' (see --help)" >&2; exit 2 ;;
esac

. "$here/mariadb_packages.sh"
. "$here/mariadb_nodes.sh"

rows() { ask "$1" "SELECT COUNT(*) FROM shop.orders"; }
rows_from() {  # NAME: those written there, as pxc1 has them
  ask pxc1 "SET SESSION wsrep_sync_wait=1; SELECT COUNT(*) FROM shop.orders WHERE server = '$1'" || fail "pxc1 cannot count rows" >&2
}

# Lets the clients write for two seconds. New rows have to arrive from each of these servers.
expect_rows() {  # NAMES…
  local name now told=
  local -A before
  for name in "$@"; do before[$name]=$(rows_from "$name"); done
  sleep 2
  for name in "$@"; do
    now=$(rows_from "$name")
    [ "$now" -gt "${before[$name]}" ] || fail "no new rows have arrived from $name"
    told+="${told:+, }$((now - ${before[$name]})) from $name"
  done
  say "  new rows in two seconds: $told"
}

begin_cluster() {
  step "pxc1 begins the cluster (--wsrep-new-cluster, which galera_new_cluster adds)"
  say "  its configuration is $work/pxc1/my.cnf; these lines make it a member:"
  grep -e ^wsrep_provider -e ^wsrep_cluster_address "$work/pxc1/my.cnf" | sed 's/^/    /'
  first_data pxc1
  start_server pxc1 --wsrep-new-cluster
  until_synced pxc1 1
  step "a database, and a user who has to come over TLS"
  run_sql pxc1 "CREATE DATABASE shop" \
    "CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY, server CHAR(4), made TIMESTAMP(6))" \
    "CREATE USER app IDENTIFIED BY 'app-password' REQUIRE SSL" \
    "GRANT ALL ON shop.* TO app" \
    "CREATE USER haproxy"  # for its checks: it may log in, and nothing else
}

join_others() {
  local name size=1
  for name in pxc2 pxc3; do
    step "$name joins, and gets a copy of all data"
    start_server "$name"
    until_synced "$name" $((size += 1))
  done
}

use_proxy() {
  step "HAProxy listens on port $proxy_port, and passes clients on to any of the three"
  start_proxy
  step "the command-line client, over TLS through HAProxy"
  say "  \$ mariadb --defaults-file=$work/client.cnf"
  until_true client "$proxy_port" -e 'SELECT 1' >/dev/null 2>&1
  client "$proxy_port" --table -e "SELECT @@wsrep_node_name AS server, variable_value AS cipher
    FROM information_schema.session_status WHERE variable_name = 'ssl_cipher'"
  ! mariadb --no-defaults --host=127.0.0.1 --port="$proxy_port" --user=app --password=app-password --skip-ssl -e 'SELECT 1' \
    >"$work/refused" 2>&1 || fail "a client without TLS was let in"
  say "  without TLS: $(cat "$work/refused")"
  step "a Python program, over TLS through HAProxy"
  say "  \$ examples/mariadb_status.py $work/client.cnf"
  "$here/mariadb_status.py" "$work/client.cnf"
}

lose_one() {
  local name
  step "clients write at all three servers"
  for name in "${names[@]}"; do write_at "$name"; done
  expect_rows "${names[@]}"
  step "pxc3 is killed with -9: the others go on"
  kill_server pxc3
  expect_rows pxc1 pxc2
  step "pxc3 is started again, and gets what it missed"
  restart_server pxc3
  until_synced pxc3 3
  write_at pxc3
  expect_rows "${names[@]}"
}

renew_certificates() {
  local name
  step "new certificates and keys for all, while the clients write"
  for name in "${names[@]}"; do
    make_certificate "$name"
    run_sql "$name" "FLUSH SSL"  # of both kinds: for clients, and for the other servers
    [ "$(serial_at "$name")" = "$(serial_of "$name")" ] || fail "clients of $name still see its old certificate"
    until_true has_new_links "$name"
    say "  clients and the other servers now see serial number $(serial_of "$name")"
  done
  expect_rows "${names[@]}"
  [ "$(ask pxc1 "SHOW STATUS LIKE 'wsrep_cluster_size'" | cut -f 2)" = 3 ] || fail "the cluster has lost a server"
  say "  nobody has left"
}

compare() {
  local name sum count checksum sums=()
  step "the clients stop: is everything everywhere?"
  stop_writers
  for name in "${names[@]}"; do
    sum=$(ask "$name" "SET SESSION wsrep_sync_wait=1; SELECT COUNT(*) FROM shop.orders; CHECKSUM TABLE shop.orders" | tr '\n\t' '  ')
    read -r count _ checksum <<<"$sum"
    say "  $name: $count rows, checksum $checksum"
    sums+=("$sum")
  done
  [ "${sums[0]} ${sums[0]}" = "${sums[1]} ${sums[2]}" ] || fail "the servers differ"
}

need_packages
find_provider
prepare
make_certificates
begin_cluster
join_others
use_proxy
lose_one
renew_certificates
compare
[ $keep = no ] || leave_running
say
say "three servers agree: rows=$(rows pxc1)"
