# Sourced by mariadb_cluster.sh: folder, certificates, servers, HAProxy and clients, and the end of them all.

. "$(dirname "${BASH_SOURCE[0]}")/ports.sh"
names=(pxc1 pxc2 pxc3)
declare -A port_of group_port_of copy_port_of pid_of
work=
writers=()

fail() {
  local name
  say
  say "FAILED: $*"
  for name in "${names[@]}"; do
    [ -e "$work/$name/error.log" ] || continue
    say "--- the log of $name ends so:"
    grep -v -e '^\s' -e 'View:' "$work/$name/error.log" | tail -n 8 | cut -c1-300
    [ -s "$work/$name/writer.log" ] || continue
    say "--- the client that writes at $name said last:"
    tail -n 1 "$work/$name/writer.log" | cut -c1-300
  done
  exit 1
}

# Waits until a command says yes, for a minute at most.
until_true() {
  local end=$((SECONDS + 60))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "this did not come true within a minute: $*"
    sleep 0.1
  done
}

# ---- the folder and its end ----

prepare() {
  local name
  work=$(mktemp -d "${TMPDIR:-/tmp}/hauberk-mariadb.XXXXXX")
  trap clean_up EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  PATH=$PATH:/usr/sbin
  cp "$PROVIDER" "$work/provider.so"  # where the servers' account can read it
  mkdir "$work/certificates"
  for name in "${names[@]}"; do
    mkdir -p "$work/$name/data"
    take_ports "port_of[$name]" "group_port_of[$name]" "copy_port_of[$name]"
  done
  take_ports proxy_port
  for name in "${names[@]}"; do server_config "$name" >"$work/$name/my.cnf"; done
  proxy_config >"$work/haproxy.cfg"
  client_config >"$work/client.cnf"
  give_to_servers "$work"
}

# A server that root starts runs as `mysql`.
give_to_servers() { [ "$(id -u)" != 0 ] || chown -R mysql: "$@"; }

clean_up() {
  local code=$? pid
  trap - EXIT INT TERM HUP
  exec 2>/dev/null  # not the shell's own words about what it ends here
  stop_writers
  for pid in "${pid_of[@]}"; do kill -9 -- "-$pid"; done  # each has a group of its own, with the scripts that it started
  wait
  rm -rf "$work"
  exit $code
}

leave_running() {
  trap - EXIT
  cat >"$work/end" <<END
#!/bin/sh
for pid in ${pid_of[*]}; do kill \$pid; done
for pid in ${pid_of[*]}; do while kill -0 \$pid 2>/dev/null; do sleep 0.2; done; done
rm -r "$work"
END
  chmod 755 "$work/end"
  step "the cluster runs on"
  say "  a client:    mariadb --defaults-file=$work/client.cnf"
  say "  its status:  examples/mariadb_status.py $work/client.cnf"
  say "  a server:    $work/pxc1/my.cnf, error.log"
  say "  the end:     $work/end"
}

# ---- certificates ----

recipe() {  # COMMAND…: shows it and runs it
  say "  \$ $*"
  (cd "$work/certificates" && "$@") >"$work/openssl.log" 2>&1 || { cat "$work/openssl.log"; fail "$1 did not succeed"; }
}

make_certificates() {
  local name
  step "certificates: a CA and three servers, by plain openssl, in $work/certificates"
  recipe openssl req -newkey rsa:2048 -x509 -nodes -days 365 -subj /CN=PXC-CA -keyout ca-key.pem -out ca.pem
  echo 'subjectAltName=DNS:localhost,IP:127.0.0.1' >"$work/certificates/names"  # where clients find the servers
  say "  \$ echo $(cat "$work/certificates/names") >names"
  for name in "${names[@]}"; do make_certificate "$name"; done
}

# Also a new one in the place of the old one: both files change at once for whoever reads them.
make_certificate() {  # NAME
  recipe openssl req -newkey rsa:2048 -nodes -subj "/CN=$1" -keyout new-key.pem -out request.pem
  recipe openssl x509 -req -in request.pem -days 365 -CA ca.pem -CAkey ca-key.pem -extfile names -out new.pem
  give_to_servers "$work/certificates"
  mv "$work/certificates/new-key.pem" "$work/certificates/$1-key.pem"
  mv "$work/certificates/new.pem" "$work/certificates/$1.pem"
  say "  \$ mv new-key.pem $1-key.pem; mv new.pem $1.pem"
}

serial_of() { openssl x509 -noout -serial -in "$work/certificates/$1.pem" | cut -d = -f 2; }  # NAME: in its file
has_new_links() { grep -qi "certificates were loaded again.*serial $(serial_of "$1")" "$work/$1/error.log"; }  # NAME
serial_at() {  # NAME: as its clients see it
  openssl s_client -starttls mysql -connect "127.0.0.1:${port_of[$1]}" </dev/null 2>/dev/null |
    openssl x509 -noout -serial | cut -d = -f 2
}

# ---- servers ----

server_config() {  # NAME
  local certificate=$work/certificates/$1
  cat <<END
[mysqld]
datadir=$work/$1/data
tmpdir=$work/$1
socket=$work/$1/socket
pid-file=$work/$1/pid
log-error=$work/$1/error.log
bind-address=127.0.0.1
port=${port_of[$1]}

# for clients
ssl-cert=$certificate.pem
ssl-key=$certificate-key.pem
ssl-ca=$work/certificates/ca.pem

# for the other servers; gmcast.listen_addr is there since all three are on one machine
wsrep_on=ON
wsrep_provider=$work/provider.so
wsrep_provider_options="gmcast.listen_addr=tcp://127.0.0.1:${group_port_of[$1]};socket.ssl_cert=$certificate.pem;socket.ssl_key=$certificate-key.pem;socket.ssl_ca=$work/certificates/ca.pem"
wsrep_cluster_name=demo
wsrep_cluster_address=gcomm://$(printf '127.0.0.1:%s\n' "${group_port_of[@]}" | paste -sd ,)
wsrep_node_name=$1
wsrep_node_address=127.0.0.1:${group_port_of[$1]}
wsrep_node_incoming_address=127.0.0.1:${port_of[$1]}
wsrep_sst_method=rsync
wsrep_sst_receive_address=127.0.0.1:${copy_port_of[$1]}

# what replication needs, and little memory
binlog_format=ROW
innodb_autoinc_lock_mode=2
innodb_flush_log_at_trx_commit=2
innodb_buffer_pool_size=64M
innodb_log_file_size=32M
$([ "$(id -u)" != 0 ] || echo user=mysql)

[sst]
# The copy for a new server travels inside the provider's links, which are encrypted: the script needs no stunnel.
ssl-mode=DISABLED
END
}

first_data() {  # NAME: the system's tables, also where the machine cannot look up its own name; the administrator is who runs this
  mariadb-install-db --defaults-file="$work/$1/my.cnf" --force --wsrep-on=OFF --skip-test-db --auth-root-socket-user="$(id -un)" \
    >"$work/install.log" 2>&1 || { cat "$work/install.log"; fail "mariadb-install-db did not succeed"; }
}

start_server() {  # NAME [ARGUMENTS…]
  setsid mariadbd --defaults-file="$work/$1/my.cnf" "${@:2}" </dev/null >/dev/null 2>&1 &
  pid_of[$1]=$!
}

kill_server() {  # NAME
  { kill -9 "${pid_of[$1]}"; wait "${pid_of[$1]}"; } 2>/dev/null || true
  unset "pid_of[$1]"
}

# After a crash the tables know how far they are, which systemd asks them, too.
restart_server() {
  local position
  position=$(mariadbd --defaults-file="$work/$1/my.cnf" --wsrep-recover --skip-networking --skip-log-error 2>&1 |
    sed -n 's/.*WSREP: Recovered position: *//p')
  start_server "$1" "--wsrep_start_position=$position"
}

# The administrator, over the server's own socket.
ask() { mariadb --no-defaults --socket="$work/$1/socket" --skip-column-names --batch -e "$2"; }  # NAME SQL

run_sql() {  # NAME STATEMENTS…: shows and runs them
  local statement
  for statement in "${@:2}"; do
    say "  $1> $statement;"
    ask "$1" "$statement"
  done
}

is_synced() {  # NAME SIZE
  kill -0 "${pid_of[$1]}" 2>/dev/null || fail "$1 has ended"
  [ "$(ask "$1" "SHOW STATUS WHERE variable_name IN ('wsrep_local_state_comment', 'wsrep_cluster_size')" 2>/dev/null |
    sort | cut -f 2 | paste -sd ' ')" = "$2 Synced" ]
}
until_synced() {
  until_true is_synced "$@"
  say "  $1 is synced, in a cluster of $2"
}

# ---- clients and the proxy ----

client_config() {
  cat <<END
[client]
host=127.0.0.1
port=$proxy_port
user=app
password=app-password
ssl-ca=$work/certificates/ca.pem
ssl-verify-server-cert
END
}
client() { mariadb --defaults-file="$work/client.cnf" --port="$1" "${@:2}"; }  # PORT ARGUMENTS…

# A row every few milliseconds. The client goes on after an error, which its log keeps.
write_at() {  # NAME
  while echo "INSERT INTO shop.orders (server) VALUES ('$1');"; do sleep 0.005; done 2>/dev/null |
    mariadb --defaults-file="$work/client.cnf" --port="${port_of[$1]}" --force >"$work/$1/writer.log" 2>&1 &
  writers+=($!)
}
stop_writers() {
  [ ${#writers[@]} -eq 0 ] || { kill "${writers[@]}"; wait "${writers[@]}"; } 2>/dev/null || true
  writers=()
}

proxy_config() {
  local name
  cat <<END
defaults
  mode tcp
  timeout connect 5s
  timeout client 1h
  timeout server 1h
listen mariadb
  bind 127.0.0.1:$proxy_port
  balance leastconn
  option mysql-check user haproxy
END
  for name in "${names[@]}"; do echo "  server $name 127.0.0.1:${port_of[$name]} check inter 500ms"; done
}
start_proxy() {
  setsid haproxy -db -f "$work/haproxy.cfg" </dev/null >"$work/haproxy.log" 2>&1 &
  pid_of[haproxy]=$!
}
