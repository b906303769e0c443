#!/usr/bin/env bash
# The steps of tests/containers/run.sh, which runs this file in namespaces of its own.
#   steps.sh WORK PAGE DOCKER-COMPOSE      the last is empty for podman-compose
set -euo pipefail
work=$1 page=$2 compose=$3
servers=(db1 db2 db3)
[ $$ = 1 ] || { echo "run tests/containers/run.sh instead" >&2; exit 2; }

# ---- a Podman of our own ----

mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
ip link set lo up
export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf
export DOCKER_HOST=unix:///run/podman.sock DOCKER_CONFIG=$work/docker
mkdir "$DOCKER_CONFIG"
echo '{}' >"$DOCKER_CONFIG/config.json"
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "overlay"
graphroot = "$work/storage"
runroot = "/run/storage"
END
cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]  # Podman's defaults may exceed the machine's limits
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_backend = "netavark"
network_config_dir = "$work/networks"
END
trap 'podman rm --all --force --time 0 >/dev/null 2>&1' EXIT
trap 'exit 1' INT TERM

docker() {
  if [ "$1" = compose ]; then
    timeout 400 "${compose:-podman-compose}" "${@:2}"
  else
    timeout 400 podman "$@"
  fi
}

# ---- helpers ----

fail() {
  local name
  [ ! -e "$work/said" ] || tail -n 20 "$work/said"
  for name in $(podman ps --all --format '{{.Names}}'); do
    echo "--- $name"
    podman logs --tail 40 "$name" 2>&1
  done
  echo "FAILED: $*"
  exit 1
} >&2
passed() { printf 'ok %4d s  %s\n' $SECONDS "$*"; }
await() {  # COMMAND…
  local end=$((SECONDS + 120))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "not so within 120 s: $*"
    sleep 0.5
  done
}

follow() {  # NAME: runs the page's block of that name, line by line
  local line lines
  mapfile -t lines < <(sed -n "/^\`\`\`sh $1\$/,/^\`\`\`\$/p" "$page" | sed '1d;$d')
  [ ${#lines[@]} -gt 0 ] || fail "the page has no block '$1'"
  : >"$work/said"
  for line in "${lines[@]}"; do eval "$line" >>"$work/said" 2>&1 || fail "$line"; done
}
has_said() { grep -q "$1" "$work/said" || fail "the page's commands have not printed '$1'"; }

container() { podman ps --all --quiet --filter "name=^containers.$1.1\$"; }
inspect() { podman inspect --format "$2" "$(container "$1")"; }
logged() { [ "$(podman logs "$(container "$1")" 2>&1 | grep -c "$2")" -gt 0 ]; }
# Podman runs health checks by itself only under systemd.
is_healthy() { podman healthcheck run "$(container "$1")" >/dev/null 2>&1; }
sql() {  # SERVER STATEMENTS
  MYSQL_PWD=$(cut -d = -f 2 .env) timeout 60 mariadb --no-defaults --host=127.0.0.1 --port="330${1#db}" --user=root \
    --batch --skip-column-names --execute="$2"
}
status() { sql "$1" "SHOW STATUS LIKE '$2'" | cut -f 2; }

rows=0
write_rows() {  # SERVER…
  local name
  for name in "$@"; do
    sql "$name" "INSERT INTO shop.t VALUES ($((++rows)))" || fail "$name takes no row"
  done
}
await_all() {
  local name
  for name in "${servers[@]}"; do await is_healthy "$name"; done
}
# One cluster, in which each server takes a row, and has all rows.
check_cluster() {
  local name
  await_all
  write_rows "${servers[@]}"
  for name in "${servers[@]}"; do
    [ "$(sql "$name" 'SET wsrep_sync_wait=1; SELECT id FROM shop.t ORDER BY id')" = "$(seq $rows)" ] ||
      fail "$name does not have the rows 1 to $rows"
    [ "$(status "$name" wsrep_cluster_size)" = 3 ] || fail "$name is not one of three"
  done
}
took_sst() { logged "$1" "Running: 'wsrep_sst_rsync --role 'joiner'"; }
check_no_sst() {
  local name
  for name in "${servers[@]}"; do ! took_sst "$name" || fail "$name has taken an SST"; done
}
addresses() {
  local name
  for name in "${servers[@]}"; do inspect "$name" '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'; done
}

# ---- the steps ----

first_start() {
  podman import --quiet --change 'ENTRYPOINT ["docker-entrypoint.sh"]' --change 'CMD ["mariadbd"]' \
    --change 'VOLUME /var/lib/mysql' --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' \
    "$work/base.tar" docker.io/library/mariadb:11.8 >/dev/null
  cd "$work/clone"
  rm -f examples/containers/.env
  ! (cd examples/containers && docker compose up -d) >"$work/said" 2>&1 || fail "it starts without a password"
  has_said "write a password"
  follow build
  passed "the image is built"
  follow up
  await_all
  sql db1 'CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY)' || fail "db1 makes no table"
  check_cluster
  passed "one command starts the cluster"
}

settings() {
  local name
  follow status
  has_said db3
  [ "$(status db1 wsrep_hauberk_links | grep -o TLS_ | wc -l)" = 3 ] || fail "not all three links have TLS"
  for name in "${servers[@]}"; do
    [ "$(status "$name" wsrep_hauberk_durable)" = ON ] || fail "commits at $name are not durable"
    [[ $(sql "$name" 'SELECT @@wsrep_provider_options') == *'socket.ssl_identity = name'* ]] ||
      fail "$name does not check names"
    [ "$(podman exec --user root "$(container "$name")" find / -path /proc -prune -o -name '*-key.pem' -print)" = \
      /etc/mysql/hauberk/server-key.pem ] || fail "$name has other keys than its own"
  done
  passed "the links have TLS, and each server has only its own key"

  sql db2 'SET GLOBAL wsrep_desync=ON'
  await is_desynced db2
  ! is_healthy db2 || fail "a desynced server is healthy"
  sql db2 'SET GLOBAL wsrep_desync=OFF'
  await is_healthy db2
  passed "healthy means Synced"
}
is_desynced() { [ "$(status "$1" wsrep_local_state)" = 2 ]; }

down_and_up() {
  local before name data
  before=$(addresses)
  follow down
  for name in "${servers[@]}"; do
    data=$(podman volume inspect --format '{{.Mountpoint}}' "containers_$name-data")
    grep -q '^seqno: *[0-9]' "$data/grastate.dat" || fail "$name has not stopped in order"
  done
  follow up
  check_cluster
  check_no_sst
  [ "$(addresses)" != "$before" ] || fail "the containers have their old addresses, so this step proves too little"
  passed "down and up, at new addresses"
}

has_restarted() { [ "$(inspect "$1" '{{.State.Running}} {{.RestartCount}}')" = 'true 1' ]; }
kill_all() {
  local name pids=()
  for name in "${servers[@]}"; do pids+=("$(inspect "$name" '{{.State.Pid}}')"); done
  write_rows "${servers[@]}"
  kill -9 "${pids[@]}"
  for name in "${servers[@]}"; do await has_restarted "$name"; done
  check_cluster
  check_no_sst
  passed "all are killed, and come back without an SST"
}

renew() {
  local name
  local -A before
  for name in "${servers[@]}"; do before[$name]=$(status "$name" wsrep_hauberk_certificate_ends); done
  follow renew
  for name in "${servers[@]}"; do
    [[ $(status "$name" wsrep_hauberk_certificate_ends) > "${before[$name]}" ]] || fail "$name uses its old certificate"
  done
  check_cluster
  passed "the certificates are renewed"
}

lose_volume() {
  local before
  before=$(status db1 wsrep_cluster_state_uuid)
  follow replace
  write_rows db2 db3
  check_cluster
  [ "$(status db1 wsrep_cluster_state_uuid)" = "$before" ] || fail "db1 is in a new cluster"
  took_sst db1 || fail "db1 has taken no SST"
  passed "the first server loses its volume, and joins by SST"
}

lose_last_volume() {
  local name
  for name in db3 db2 db1; do
    [ $name = db1 ] || write_rows "$name"
    podman stop --time 300 "$(container $name)" >"$work/said" 2>&1
  done
  follow down
  podman volume rm containers_db1-data >/dev/null
  follow up
  await logged db1 'begins no new group'
  for name in "${servers[@]}"; do ! is_healthy "$name" || fail "$name goes on without db1's data"; done
  podman exec "$(container db3)" touch /tmp/force-bootstrap
  podman restart "$(container db3)" >"$work/said" 2>&1
  await logged db3 'the bootstrap is refused.* older than that of db2'
  follow force
  check_cluster
  passed "the server that stopped last loses its volume: all wait, until the newest is forced"
}

unfinished_data() {
  local run=(podman run --rm --network none --user mysql --env-file .env --volume unfinished:/var/lib/mysql
    --volume containers_db1-keys:/etc/mysql/hauberk:ro --entrypoint hauberk-start localhost/hauberk-mariadb)
  # The data directory is filled, and then the temporary server that would set the password fails.
  ! timeout 120 "${run[@]}" --socket=/missing/socket >"$work/said" 2>&1 ||
    fail "a server starts without its socket"
  ! timeout 120 "${run[@]}" >"$work/said" 2>&1 || fail "a server starts on unfinished data"
  has_said "has not finished preparing"
  passed "a data directory without a root password is refused"
}

if [ -n "$compose" ]; then
  podman system service --time 0 "$DOCKER_HOST" 2>"$work/service.log" &
  await test -S "${DOCKER_HOST#unix://}"
fi
first_start
settings
down_and_up
kill_all
renew
lose_volume
lose_last_volume
unfinished_data
