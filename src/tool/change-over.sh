#!/bin/bash
# Installed as hauberk-change-over. docs/changing-over.md has the procedure.
#
# The cluster that has the clients is the source, and the other is the target. The first server of the target is an
# asynchronous replica of the first server of the source. The clients' accounts are locked at the target.
set -euo pipefail
shopt -s inherit_errexit

usage() {
  cat <<'END'
Moves clients from a Galera cluster (old) to a Hauberk cluster (new), or back, while they write.

usage: hauberk-change-over [--config FILE] COMMAND

  check --to new|old      checks the servers, the tables and the replication, and changes nothing
  copy --to new|old       REPLACES that cluster's databases with the other's, and starts the replication
  move --to new|old       locks the clients out of the other cluster, and lets them into this one
  finish --keep new|old   ends the replication, and drops the account mover at the cluster that has the clients
  unlock new|old          lets the clients back in after a failed move, or if the other cluster is down

FILE (default: change-over.conf) has these lines. Only its owner may be able to read it.

  old=HOST[:PORT] ...     all servers of the old cluster; the first has the binary log
  new=HOST[:PORT] ...     the same for the new cluster
  password=TEXT           of the account mover, without quotes
  ca=FILE                 the servers' CAs, here and at both first servers (default: /etc/mysql/ca.pem)
  health=HOST[:PORT] ...  the new servers' health ports (default: 9200 at each), or none
  wait=SECONDS            how long a move may keep clients waiting for the replica (default: 30)

FILE.locked-old and FILE.locked-new record the accounts that this script has locked.
Exit codes: 0 done, 1 refused or failed, 2 wrong arguments or settings.
The manual is /usr/share/doc/hauberk/docs/changing-over.md.
END
}

warn() { printf '%s\n' "$@" >&2; }
fail() { warn "$@"; exit 1; }
misuse() { warn "hauberk-change-over: $1 (see --help)"; exit 2; }
problems=0
problem() { warn "$@"; problems=$((problems + 1)); }

# --- Settings

config=change-over.conf
declare -A setting=([old]='' [new]='' [password]='' [ca]=/etc/mysql/ca.pem [health]='' [wait]=30)

host_of() { local host=${1%:*}; host=${host#[}; echo "${host%]}"; }
first_of() { echo "${setting[$1]%% *}"; }

complete_addresses() {  # KEY DEFAULT_PORT
  local address addresses completed=()
  read -ra addresses <<<"${setting[$1]}"
  for address in "${addresses[@]}"; do
    [[ $address =~ ^([[:alnum:]][[:alnum:]._-]*|\[[[:xdigit:]:.]+\])(:[1-9][0-9]{0,4})?$ ]] ||
      misuse "$config: '$address' in $1 is not HOST or HOST:PORT"
    completed+=("${BASH_REMATCH[1]}${BASH_REMATCH[2]:-:$2}")
  done
  [ ${#completed[@]} -gt 0 ] || misuse "$config: $1 names no server"
  setting[$1]=${completed[*]}
}

read_settings() {
  local line number=0 servers
  [[ -f $config && -r $config ]] || misuse "cannot read $config"
  [[ $(stat -Lc %a -- "$config") = *00 ]] || misuse "other users can read the password; run: chmod 600 $config"
  while IFS= read -r line || [ -n "$line" ]; do
    number=$((number + 1)) line=${line%$'\r'}
    [[ ! $line =~ ^[[:space:]]*(#|$) ]] || continue
    # The message does not quote the line, which may have the password.
    [[ $line =~ ^(old|new|password|ca|health|wait)=(.*)$ ]] || misuse "$config: line $number is not a known KEY=VALUE"
    setting[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
  done <"$config"
  complete_addresses old 3306
  complete_addresses new 3306
  if [ -z "${setting[health]}" ]; then
    read -ra servers <<<"${setting[new]}"
    setting[health]=${servers[*]%:*}
  fi
  [ "${setting[health]}" = none ] || complete_addresses health 9200
  [ -n "${setting[password]}" ] || misuse "$config: the password is missing"
  [[ ${setting[wait]} =~ ^[1-9][0-9]{0,5}$ ]] || misuse "$config: wait is not a number of seconds"
  [[ ${setting[ca]} = /* && -r ${setting[ca]} ]] || misuse "$config: ca is not the full path of a readable file: ${setting[ca]}"
}

# --- Talking to servers

# The password travels in the environment, and statements on standard input: all users can read a command line.
run_at() {  # SERVER PROGRAM ARGUMENT…
  MYSQL_PWD=${setting[password]} "$2" --no-defaults --protocol=tcp --host="$(host_of "$1")" --port="${1##*:}" \
    --user=mover --ssl-ca="${setting[ca]}" --ssl-verify-server-cert --default-character-set=utf8mb4 \
    --max-allowed-packet=1G "${@:3}"
}

# The client repeats a statement that fails, so only its lines with errors are shown.
show_errors() {  # SERVER
  local line
  while IFS= read -r line; do
    [[ $line != ERROR* && $line != mariadb:* ]] || warn "$1: ${line//"${setting[password]}"/***}"
  done
}

sql() {  # SERVER STATEMENTS [CLIENT_OPTION]
  {
    printf "SET wsrep_sync_wait=1, sql_mode=''; %s;\n" "$2" |
      run_at "$1" mariadb --connect-timeout=10 --batch --raw "${3:---skip-column-names}" 2>&1 >&3 | show_errors "$1"
  } 3>&1
}

quoted() { local text=${1//\\/\\\\}; printf "'%s'" "${text//\'/\'\'}"; }
status_value() { echo "(SELECT variable_value FROM information_schema.global_status WHERE variable_name = '$1')"; }
system_databases="('mysql', 'sys', 'information_schema', 'performance_schema', '#mysql50#lost+found')"

# --- Accounts

record_of() { echo "$config.locked-$1"; }

client_accounts() {  # SERVER [CONDITION]
  sql "$1" "SELECT CONCAT(QUOTE(user), '@', QUOTE(host)) FROM mysql.global_priv
    WHERE user != 'mover' AND host NOT IN ('localhost', '') AND ${2:-TRUE}"
}
open_accounts() { client_accounts "$1" "priv NOT LIKE '%account_locked\":true%'"; }

alter_accounts() {  # CLUSTER LOCK|UNLOCK ACCOUNTS
  [ -z "$3" ] || sql "$(first_of "$1")" "SET sql_log_bin=0; ALTER USER IF EXISTS ${3//$'\n'/,} ACCOUNT $2"
}

# The record comes first, so that `unlock` works after any interruption. Accounts that were locked before stay out of it.
lock_accounts() {  # CLUSTER ACCOUNTS
  local record
  record=$(record_of "$1")
  touch -- "$record"
  [ -z "$2" ] || echo "$2" >>"$record"
  alter_accounts "$1" LOCK "$2"
}

unlock_accounts() {  # CLUSTER ACCOUNTS
  alter_accounts "$1" UNLOCK "$2" && rm -f -- "$(record_of "$1")"
}

disconnect_clients() {  # CLUSTER DEADLINE
  local server answer newest kills
  for server in ${setting[$1]}; do
    newest='CONNECTION_ID()'  # later connections meet the lock
    while true; do
      answer=$(sql "$server" "SELECT $newest; SELECT CONCAT('KILL ', id, ';') FROM information_schema.processlist
        WHERE id < $newest AND user NOT IN ('mover', 'system user')")
      newest=${answer%%$'\n'*} kills=${answer#"$newest"}
      [ -n "$kills" ] || break
      [ $SECONDS -le "$2" ] || fail "$server still has clients after ${setting[wait]} s."
      # A connection may have ended by itself. The next round finds those that are left.
      run_at "$server" mariadb --connect-timeout=10 --force <<<"$kills" 2>/dev/null || true
    done
  done
}

# --- Replication

declare -A replica
read_replica() {  # SERVER: sets `replica` to the fields of SHOW SLAVE STATUS, and `follows` to its source, if any
  local fields line
  fields=$(sql "$1" "SHOW SLAVE STATUS" --vertical)
  replica=() follows=''
  while IFS= read -r line; do
    [[ ! $line =~ ^\ *([A-Za-z_]+):\ (.*)$ ]] || replica[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
  done <<<"$fields"
  [ -z "${replica[Master_Host]:-}" ] || follows=${replica[Master_Host]}:${replica[Master_Port]}
}
is_following() { [ "$follows" = "$(host_of "$1"):${1##*:}" ]; }

replica_error() {  # prints nothing while the replica works or connects for the first time
  if [ "${replica[Slave_SQL_Running]:-}" != Yes ]; then
    echo "${replica[Last_SQL_Error]:-${replica[Last_IO_Error]:-it is stopped, and START SLAVE continues it}}"
  elif [ "${replica[Slave_IO_Running]}" = No ]; then
    echo "${replica[Last_IO_Error]:-it is stopped, and START SLAVE continues it}"
  elif [ "${replica[Slave_IO_Running]}" != Yes ]; then
    echo "${replica[Last_IO_Error]}"
  fi
}

require_working_replica() {  # SERVER
  local error
  read_replica "$1"
  error=$(replica_error)
  [ -z "$error" ] || fail "The replication at $1 does not work: $error"
}

# Returns when the replica applies the source's newest transaction within a second. With a deadline, the source
# has no more clients.
await_replica() {  # [DEADLINE]
  local position result next_report=0
  while true; do
    position=$(sql "$from" "SELECT @@gtid_binlog_pos")
    result=$(sql "$to" "SELECT MASTER_GTID_WAIT('$position', 1)")
    [ "$result" != 0 ] || return 0
    require_working_replica "$to"
    [[ $# = 0 || $SECONDS -le $1 ]] || fail "$to has not caught up within ${setting[wait]} s."
    if [ $SECONDS -ge $next_report ]; then
      echo "Waiting for $to, which lags by ${replica[Seconds_Behind_Master]/NULL/?} s."
      next_report=$((SECONDS + 10))
    fi
  done
}

follow() {  # REPLICA SOURCE [POSITION]
  sql "$1" "${3+"SET GLOBAL gtid_slave_pos='$3';"}
    CHANGE MASTER TO master_host='$(host_of "$2")', master_port=${2##*:}, master_user='mover',
    master_password=$(quoted "${setting[password]}"), master_ssl=1, master_ssl_ca=$(quoted "${setting[ca]}"),
    master_ssl_verify_server_cert=1, master_use_gtid=slave_pos, master_connect_retry=1; START SLAVE"
}
unfollow() { sql "$1" "STOP SLAVE; RESET SLAVE ALL"; }

await_connection() {  # REPLICA SECONDS
  local deadline=$((SECONDS + $2))
  while true; do
    require_working_replica "$1"
    [ "${replica[Slave_IO_Running]}" != Yes ] || return 0
    [ $SECONDS -le $deadline ] || fail "$1 has not connected to $follows within $2 s."
    sleep 0.1
  done
}

# --- Checks

check_servers() {
  local cluster server facts identity size state binlog server_id domain events servers
  local -A identities=() old_ids=()
  for cluster in old new; do
    read -ra servers <<<"${setting[$cluster]}"
    for server in "${servers[@]}"; do
      facts=$(sql "$server" "SELECT MD5(CONCAT($(status_value wsrep_cluster_state_uuid), $(status_value wsrep_provider_name))),
        $(status_value wsrep_cluster_size), @@log_bin AND @@log_slave_updates, @@global.server_id, @@global.gtid_domain_id,
        @@event_scheduler, $(status_value wsrep_local_state_comment)") ||
        fail "Cannot use $server. Nothing was changed."
      read -r identity size binlog server_id domain events state <<<"$facts"
      if [ -z "${identities[$cluster]:-}" ]; then
        identities[$cluster]=$identity
        [ "$binlog" = 1 ] || problem "$server needs log_bin and log_slave_updates."
        [ "$size" -le ${#servers[@]} ] || warn "Warning: the $cluster cluster has $size members, and $config names ${#servers[@]}." \
          "  Leave out only arbitrators: a move does not disconnect the clients of a server that is not named."
      fi
      [ "$identity" = "${identities[$cluster]}" ] || problem "$server is not in the cluster of ${servers[0]}."
      [[ $cluster = "$source" || $state = Synced ]] || problem "$server is $state, not Synced."
      [[ $command != move || $cluster = "$target" || $events != ON ]] ||
        problem "Events would go on writing at $server. Run there: SET GLOBAL event_scheduler=OFF"
      if [ $cluster = old ]; then
        old_ids[server $server_id]=1 old_ids[domain $domain]=1
      elif [ -n "${old_ids[server $server_id]:-}${old_ids[domain $domain]:-}" ]; then
        problem "$server needs a server_id and a gtid_domain_id that no old server uses."
      fi
    done
  done
  [ "${identities[old]}" != "${identities[new]}" ] || fail "$from and $to are in the same cluster. Nothing was changed."
}

check_health_ports() {
  local address answer
  [[ $target = new && ${setting[health]} != none ]] || return 0
  for address in ${setting[health]}; do
    # shellcheck disable=SC2016  # for the inner shell
    answer=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2" && printf "GET / HTTP/1.0\r\n\r\n" >&3 && head -c 1000 <&3' \
      bash "$(host_of "$address")" "${address##*:}" 2>/dev/null | tr -d '\0\r') || true
    case $answer in
      HTTP/1.?\ 200*$'\n'Synced) ;;
      HTTP/1.?\ 503*) problem "The health port $address says: ${answer##*$'\n'}" ;;
      *) problem "No health check answers at $address, so HAProxy would send that server no clients." \
        "  Add node.health_addr=*:${address##*:} to its wsrep_provider_options, restart it, and open that port." \
        "  If your load balancer needs no health port, add health=none to $config." ;;
    esac
  done
}

check_tables() {
  local name="CONCAT('\`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`')"
  local own="table_schema NOT IN $system_databases" tables table
  tables=$(sql "$from" "SELECT CONCAT('  ', $name, ' (', IFNULL(engine, table_comment), ')') FROM information_schema.tables
    WHERE $own AND table_type != 'VIEW' AND NOT engine <=> 'InnoDB' ORDER BY 1")
  if [ -n "$tables" ]; then
    table=${tables%%$'\n'*} table=${table#  } table=${table%\` (*}
    problem "These tables are not InnoDB, so their rows are not replicated, and can differ between the servers:" "$tables" \
      "Convert each at the server that has the right rows, while nothing writes to it. For the first table, run:" \
      "  CREATE TABLE ${table}_new\` LIKE $table\`;" \
      "  ALTER TABLE ${table}_new\` ENGINE=InnoDB;" \
      "  INSERT INTO ${table}_new\` SELECT * FROM $table\`;" \
      "  RENAME TABLE $table\` TO ${table}_old\`, ${table}_new\` TO $table\`;" \
      "  DROP TABLE ${table}_old\`;" \
      "Then create its triggers again. ALTER TABLE alone would keep the differences between the servers."
  fi
  tables=$(sql "$from" "SELECT CONCAT('  ', name) FROM (
      SELECT $name AS name, 0 AS has_key FROM information_schema.tables
        WHERE $own AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')
      UNION ALL SELECT $name, 1 FROM information_schema.statistics WHERE $own AND index_name = 'PRIMARY'
    ) AS facts GROUP BY BINARY name HAVING NOT MAX(has_key)")
  [ -z "$tables" ] || warn "Warning: these tables have no primary key. The replica may scan such a table for each row that" \
    "is updated or deleted, and then not catch up:" "$tables"
}

# A command in the wrong direction would destroy the clients' newest data.
check_direction() {
  local accounts open
  read_replica "$from"
  ! is_following "$to" || fail "The $target cluster has the clients: $from is its replica. Nothing was changed."
  [ -z "$follows" ] || problem "$from is a replica of $follows, and the change-over would replace that replication."
  accounts=$(client_accounts "$from")
  open=$(open_accounts "$from")
  [[ ! -e $(record_of "$source") && (-z $accounts || -n $open) ]] ||
    fail "The clients are locked out of the $source cluster, so it cannot be the source. Nothing was changed." \
      "If a move has failed, run: hauberk-change-over unlock $source"
  read_replica "$to"
  [ -z "$follows" ] || is_following "$from" ||
    problem "$to is a replica of $follows, and the change-over would replace that replication."
}

run_checks() {  # afterwards, `replica` and `follows` describe the target
  check_servers
  check_direction
  check_health_ports
  check_tables
  [ $problems = 0 ] || fail "Nothing was changed."
}

# --- Commands

check() {
  run_checks
  if [ -n "$follows" ]; then
    require_working_replica "$to"
    echo "$to follows $from, and lags by ${replica[Seconds_Behind_Master]/NULL/?} s."
  else
    echo "$to does not follow $from yet."
  fi
  echo "The checks have passed."
}

copy() {
  local names databases accounts
  run_checks
  names=$(sql "$from" "SHOW DATABASES WHERE \`Database\` NOT IN $system_databases")
  [ -n "$names" ] || fail "$from has no database to copy. Nothing was changed."
  mapfile -t databases <<<"$names"
  touch -- "$(record_of "$target")"
  echo "Copying from $from to $to: ${databases[*]}"
  trap 'warn "The copy has failed. Remove the cause, and run it again."' EXIT
  unfollow "$to"
  run_at "$from" mariadb-dump --single-transaction --master-data --gtid --routines --events --add-drop-database \
    --databases -- "${databases[@]}" | run_at "$to" mariadb 2>&1 | show_errors "$to"
  # With CURRENT_USER(), the target's other servers would create an anonymous account. mover cannot grant PROXY.
  # Nor can it grant a role that is left from an earlier copy, so roles are created anew.
  run_at "$from" mariadb-dump --system=users --insert-ignore |
    sed -E 's/TO CURRENT_USER\(\)/TO mover/; /^GRANT PROXY/d; s/^(\S+ CREATE) ROLE IF NOT EXISTS (.* WITH ADMIN)/\1 OR REPLACE ROLE \2/' |
    run_at "$to" mariadb 2>&1 | show_errors "$to"
  accounts=$(open_accounts "$to")
  lock_accounts "$target" "$accounts"
  follow "$to" "$from"
  await_connection "$to" 30
  trap - EXIT
  echo "$to follows $from. The clients are locked out of the $target cluster until you move them."
}

undo_lock() {
  trap '' INT TERM HUP PIPE
  if unlock_accounts "$source" "$moved_accounts"; then
    warn "The clients stay at the $source cluster."
  else
    warn "The $source cluster may still be locked. Run: hauberk-change-over unlock $source"
  fi
}

move() {
  local accounts missing deadline position
  run_checks
  [ -n "$follows" ] || fail "$to does not follow $from. Run first: hauberk-change-over copy --to $target"
  require_working_replica "$to"
  await_replica
  moved_accounts=$(open_accounts "$from")
  accounts=$(client_accounts "$to")
  missing=$(grep -vxFf <(echo "$accounts") <<<"$moved_accounts") || [ $? = 1 ]
  [ -z "$missing" ] || fail "$to lacks these accounts, so copy again. Nothing was changed." "$missing"

  # From here on the clients wait, so each connection to a server counts.
  trap undo_lock EXIT
  deadline=$((SECONDS + setting[wait]))
  lock_accounts "$source" "$moved_accounts"
  disconnect_clients "$source" $deadline
  await_replica $deadline

  trap 'warn "Both clusters may be locked. Run: hauberk-change-over unlock $source" "Then copy again before you move."' EXIT
  position=$(sql "$to" "STOP SLAVE; RESET SLAVE ALL; FLUSH LOCAL BINARY LOGS; SELECT @@gtid_binlog_pos")
  follow "$from" "$to" "$position"
  unlock_accounts "$target" "$moved_accounts"
  trap - EXIT
  echo "The $target cluster takes the clients now. Point your load balancer at it."
  # The move has succeeded even if this fails, and the caller must go on to reload the load balancer.
  (require_working_replica "$from") || warn "Warning: there may be no way back. Run: hauberk-change-over check --to $source"
}

finish() {
  read_replica "$to"
  [[ -z $follows && ! -e $(record_of "$target") ]] ||
    fail "The $target cluster does not have the clients. Nothing was changed."
  read_replica "$from"
  ! is_following "$to" || unfollow "$from"
  sql "$to" "DROP USER mover"
  echo "The replication has ended. The $source cluster stays locked, and you can shut it down."
}

unlock() {
  local record accounts server open result
  record=$(record_of "$target")
  [ -e "$record" ] || fail "There is no $record, so no account of the $target cluster is known to be locked."
  accounts=$(sort -u -- "$record")
  for server in ${setting[$source]}; do
    if open=$(open_accounts "$server" 2>&1); then
      [[ -z $accounts || -z $open ]] || ! grep -qxFf <(echo "$accounts") <<<"$open" ||
        fail "$server takes clients, and both clusters would write. Run instead: hauberk-change-over move --to $target"
    elif [[ $open =~ ERROR\ (2002|2003|2005|2013|1047|1205) ]]; then  # unreachable, or without a quorum
      warn "Warning: $server is down. Keep clients away from it when it returns."
    else
      fail "$open" "Cannot tell whether $server takes clients. Nothing was changed."
    fi
  done
  read_replica "$to"
  if is_following "$from"; then
    result=$(sql "$to" "SELECT MASTER_GTID_WAIT('${replica[Gtid_IO_Pos]}', ${setting[wait]})")
    [ "$result" = 0 ] || fail "$to has not applied all that it has received. Nothing was changed." "$(replica_error)" \
      "Try again, or give up those transactions with STOP SLAVE and RESET SLAVE ALL there."
    unfollow "$to"
  fi
  unlock_accounts "$target" "$accounts"
  echo "The $target cluster takes clients."
}

words=()
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit ;;
    --config) [ $# -gt 1 ] || misuse "--config needs a file"; config=$2; shift ;;
    --config=*) config=${1#*=} ;;
    --to=* | --keep=*) words+=("${1%%=*}" "${1#*=}") ;;
    *) words+=("$1") ;;
  esac
  shift
done
[[ ${words[*]} =~ ^((check|copy|move)\ --to|finish\ --keep|unlock)\ (old|new)$ ]] ||
  misuse "expected a command, such as: check --to new"
command=${words[0]} target=${words[-1]} source=old
[ "$target" = new ] || source=new
read_settings
for program in mariadb mariadb-dump; do
  command -v $program >/dev/null || fail "$program is missing. On Debian, install the package mariadb-client."
done
from=$(first_of $source) to=$(first_of "$target")
trap 'exit 1' INT TERM HUP
case $command in
  check) check ;;
  copy) copy ;;
  move) move ;;
  finish) finish ;;
  unlock) unlock ;;
esac
