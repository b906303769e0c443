#!/bin/bash
# Installed as hauberk-change-over. docs/changing-over.md has the procedure.
#
# The cluster that has the clients is the source, and the other is the target. The first server of the target is an
# asynchronous replica of the first server of the source. At the target, accounts are locked and events are disabled.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C

usage() {
  cat <<'END'
Moves clients from a Galera cluster (old) to a Hauberk cluster (new), or back, while they write.

usage: hauberk-change-over [--config FILE] COMMAND

  check --to new|old            checks the servers, the tables and the replication, and changes nothing
  follow --to new|old LOG POS   starts the replication at that cluster, from the binary log position of its backup
  move --to new|old             compares the clusters, and moves the clients and the events to that one
  finish --keep new|old         ends the replication, and drops the account mover at the cluster that has the clients
  unlock new|old                lets the clients back in after a failed move, or if the other cluster is down

FILE (default: change-over.conf) has these lines. Only its owner may be able to read it.

  old=HOST[:PORT] ...     all servers of the old cluster; the first has the binary log
  new=HOST[:PORT] ...     the same for the new cluster
  password=TEXT           of the account mover, without quotes
  ca=FILE                 the servers' CAs, here and at both first servers (default: /etc/mysql/ca.pem)
  health=HOST[:PORT] ...  the new servers' health ports (default: 9200 at each), or none
  wait=SECONDS            how long a move waits for running events, and lets clients wait (default: 30)

FILE.locked-old, FILE.locked-new and FILE.events record the accounts and events that this script has stopped.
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
  read -ra servers <<<"${setting[new]}"
  : "${setting[health]:=${servers[*]%:*}}"
  [ "${setting[health]}" = none ] || complete_addresses health 9200
  [ -n "${setting[password]}" ] || misuse "$config: the password is missing"
  [[ ${setting[wait]} =~ ^[1-9][0-9]{0,5}$ ]] || misuse "$config: wait is not a number of seconds"
  [[ ${setting[ca]} = /* && -r ${setting[ca]} ]] || misuse "$config: ca is not the full path of a readable file: ${setting[ca]}"
}

# --- Talking to servers

# The password travels in the environment, and statements on standard input: all users can read a command line.
# The client repeats a statement that fails, so only its lines with errors are shown.
sql() {  # SERVER STATEMENTS [CLIENT_OPTION…]
  printf "SET wsrep_sync_wait=1, sql_mode=''; %s;\n" "$2" | MYSQL_PWD=${setting[password]} mariadb --no-defaults --user=mover \
    --protocol=tcp --host="$(host_of "$1")" --port="${1##*:}" --ssl-ca="${setting[ca]}" --ssl-verify-server-cert --batch --raw \
    --default-character-set=utf8mb4 --connect-timeout=10 --skip-column-names "${@:3}" 2>&1 >&3 | while IFS= read -r line; do
    [[ $line != ERROR* && $line != mariadb:* ]] || warn "$1: ${line//"${setting[password]}"/***}"
  done
} 3>&1

quoted() { local text=${1//\\/\\\\}; printf "'%s'" "${text//\'/\'\'}"; }
full_name() { echo "CONCAT('\`', REPLACE($1, '\`', '\`\`'), '\`.\`', REPLACE($2, '\`', '\`\`'), '\`')"; }
status_value() { echo "(SELECT variable_value FROM information_schema.global_status WHERE variable_name = '$1')"; }
is_stored="BINARY table_schema NOT IN ('information_schema', 'performance_schema', '#mysql50#lost+found')"
is_client="user != 'mover' AND host NOT IN ('localhost', '')"
# With skip_name_resolve, an account with a host name is not loaded, and cannot be locked.
is_loaded="CONCAT(0x27, user, '''@''', host, 0x27) IN (SELECT grantee FROM information_schema.user_privileges)"
is_running_event="command = 'Connect' AND user != 'unauthenticated user'"
event_id='MD5(CONCAT(db, 0x00, name))'

# --- Accounts and events. Their records are written first, so that `unlock` works after any interruption.

record_of() { echo "$config.locked-$1"; }

open_accounts() {  # SERVER [CONDITION]: one in each line
  sql "$1" "SELECT REPLACE(REPLACE(CONCAT(QUOTE(user), '@', QUOTE(host)), '\n', '\\\\n'), '\r', '\\\\r')
    FROM mysql.global_priv WHERE $is_client AND priv NOT LIKE '%account_locked\":true%' AND ${2:-TRUE}"
}

alter_accounts() {  # CLUSTER LOCK|UNLOCK ACCOUNTS
  [ -z "$3" ] || sql "$(first_of "$1")" "SET sql_log_bin=0; ALTER USER IF EXISTS ${3//$'\n'/,} ACCOUNT $2"
}

lock_accounts() {  # CLUSTER: records the accounts that are open at the source, so that the others stay locked
  local accounts
  accounts=$(open_accounts "$from")
  [ -n "$accounts" ] || fail "$from has no open account for clients."
  echo "$accounts" >"$(record_of "$1")"
  [ "$1" = "$source" ] || accounts=$(open_accounts "$to")
  alter_accounts "$1" LOCK "$accounts"
}

# ALTER EVENT also sets the definer and the character sets, so each event gets its own again.
alter_events() {  # SERVER ACTION TEXT_WITH_IDS
  [ -z "$3" ] || sql "$1" "FOR e IN (SELECT * FROM mysql.event WHERE LOCATE($event_id, '$3')) DO
      SET character_set_client=e.character_set_client, collation_connection=e.collation_connection;
      EXECUTE IMMEDIATE CONCAT('ALTER DEFINER=', TRIM(TRAILING '@''''' FROM
        REGEXP_REPLACE(QUOTE(e.definer), '@([^@]*)$', '''@''\\\\1')), ' EVENT ', $(full_name e.db e.name), ' $2');
    END FOR" --delimiter=//
}

# An event is enabled at one server of a cluster. Its last line in the record counts: it may have had its only run since.
stop_events() {  # sets `enabled`
  enabled=$(for server in ${setting[$source]}; do sql "$server" "SELECT $event_id, '$server', status FROM mysql.event
    WHERE status != 'SLAVESIDE_DISABLED' OR last_executed >= execute_at"; done | tee -a -- "$config.events" | sed '/ENABLED/!d')
  alter_events "$from" 'DISABLE ON SLAVE' "$enabled"
}

start_events() {  # CLUSTER: each at its former server, or else at the first one. Then the cluster needs no records.
  local id server status
  local -A ids=()
  [ ! -e "$config.events" ] || while read -r id server status; do
    [[ " ${setting[$1]} " = *" $server "* ]] || server=$(first_of "$1")
    [ "$status" != ENABLED ] || ids[$server]+=$id,
  done < <(tac -- "$config.events" | sort -suk1,1)
  for server in "${!ids[@]}"; do alter_events "$server" ENABLE "${ids[$server]}" || return; done
  rm -f -- "$config.events" "$(record_of "$1")"
}
reopen() { alter_accounts "$1" UNLOCK "$(<"$(record_of "$1")")" && start_events "$1"; }

end_connections() {  # CONDITION DEADLINE: kills those of clients, and waits for those of events
  local server answer newest
  for server in ${setting[$source]}; do
    newest='CONNECTION_ID()'  # later connections meet the lock
    while true; do
      answer=$(sql "$server" "SELECT $newest; SELECT IF($is_running_event, 'DO SLEEP(0.1);', CONCAT('KILL ', id, ';'))
        FROM information_schema.processlist
        WHERE id < $newest AND user NOT IN ('mover', 'system user') AND command != 'Daemon' AND $1")
      newest=${answer%%$'\n'*}
      [ "$answer" != "$newest" ] || break
      [ $SECONDS -le "$2" ] || fail "$server still has clients or running events after ${setting[wait]} s."
      # A connection may have ended by itself. The next round finds those that are left.
      sql "$server" "${answer#"$newest"} DO 0" --force 2>/dev/null || true
    done
  done
}

# --- Replication

declare -A replica
read_replica() {  # SERVER: sets `replica` to the fields of SHOW SLAVE STATUS, and `follows` to its source, if any
  local fields line
  fields=$(sql "$1" "SHOW SLAVE STATUS" --column-names --vertical)
  replica=() follows=''
  while IFS= read -r line; do
    [[ ! $line =~ ^\ *([A-Za-z_]+):\ (.*)$ ]] || replica[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
  done <<<"$fields"
  [ -z "${replica[Master_Host]:-}" ] || follows=${replica[Master_Host]}:${replica[Master_Port]}
}
is_following() { [ "$follows" = "$(host_of "$1"):${1##*:}" ]; }

replica_error() {  # prints nothing while the replica works or connects for the first time
  case ${replica[Slave_SQL_Running]:-No},${replica[Slave_IO_Running]:-},${replica[Until_Condition]:-} in
    No,* | *,No,None) echo "${replica[Last_SQL_Error]:-${replica[Last_IO_Error]:-it is stopped, and START SLAVE continues it}}" ;;
    *,Yes,*) ;;
    *) echo "${replica[Last_IO_Error]}" ;;
  esac
}

# Returns when the replica reaches the position, which is SQL for the source, within a second.
await_replica() {  # [POSITION [DEADLINE]]
  local position result error='' waits=0
  while true; do
    position=$(sql "$from" "SELECT ${1:-@@gtid_binlog_pos}")
    result=$(sql "$to" "SELECT MASTER_GTID_WAIT('$position', 1)")
    [ "$result" != 0 ] || return 0
    [ -z "$error" ] || fail "The replication at $to does not work: $error"  # from before the wait: UNTIL stops it, too
    read_replica "$to"
    error=$(replica_error)
    [ $SECONDS -le "${2:-$SECONDS}" ] || fail "$to has not caught up within ${setting[wait]} s."
    ((waits++ % 10)) || echo "Waiting for $to, which lags by ${replica[Seconds_Behind_Master]/NULL/?} s."
  done
}

start_replica() {  # REPLICA SOURCE POSITION
  sql "$1" "SET GLOBAL gtid_slave_pos='$3'; CHANGE MASTER TO master_host='$(host_of "$2")', master_port=${2##*:},
    master_user='mover', master_password=$(quoted "${setting[password]}"), master_ssl_ca=$(quoted "${setting[ca]}"),
    master_ssl=1, master_ssl_verify_server_cert=1, master_use_gtid=slave_pos, master_connect_retry=1; START SLAVE"
}

# --- Comparison

# Prints the binary log position of a snapshot, and then lines of a name, a tab, and a definition or a sum of hashes of rows.
# Accounts, routines and events are rows in `mysql`. Left out is what each server keeps for itself, and what a lock rewrites.
# CHECKSUM TABLE would vary for the same rows with a virtual column.
describe() {  # SERVER
  sql "$1" "SET time_zone='+00:00', max_statement_time=0, net_write_timeout=86400, group_concat_max_len=1000000;
    SET sql_quote_show_create=1; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT;
    SELECT $(status_value binlog_snapshot_position), $(status_value binlog_snapshot_file);
    SELECT CONCAT('database ', schema_name), s.* FROM information_schema.schemata s WHERE schema_name NOT LIKE '#mysql50#%';
    SELECT CONCAT('privileges of ', grantee), privilege_type, is_grantable FROM information_schema.user_privileges;
    FOR t IN (SELECT table_schema AS db, table_name AS tab, $(full_name table_schema table_name) AS name, table_type AS kind,
        IF(BINARY table_schema = 'mysql', table_name, '') AS sys FROM information_schema.tables WHERE $is_stored
        HAVING sys NOT RLIKE '^(wsrep_|gtid_slave_pos|transaction_registry)|_(log|stats)$' ORDER BY sys = '') DO
      SELECT CONCAT('definition of ', t.name); EXECUTE IMMEDIATE CONCAT('SHOW CREATE TABLE ', t.name);
      SELECT CONCAT('trigger ', trigger_name, ' of ', t.name), action_timing, event_manipulation, action_order, action_statement,
        sql_mode, definer FROM information_schema.triggers WHERE event_object_schema = t.db AND event_object_table = t.tab;
      IF t.kind != 'VIEW' THEN
        SELECT CONCAT(GROUP_CONCAT('IFNULL(MD5(', CASE WHEN data_type = 'float' THEN CONCAT('CAST(', name, ' AS DOUBLE)')
            WHEN t.sys = 'global_priv' AND column_name = 'Priv' THEN \"JSON_NORMALIZE(JSON_REMOVE(JSON_INSERT(priv,
              '$.plugin', 'mysql_native_password', '$.authentication_string', ''), '$.version_id',
              IF($is_client, '$.account_locked', '$.none'), IF($is_client, '$.access', '$.none')))\"
            ELSE name END, '), 0)' ORDER BY ordinal_position),
          IF(t.kind = 'SYSTEM VERSIONED' AND NOT MAX(generation_expression <=> 'ROW END'), ', row_start, row_end', '')) INTO @row
          FROM (SELECT *, $(full_name "'t'" column_name) AS name FROM information_schema.columns
            WHERE table_schema = t.db AND table_name = t.tab) AS c WHERE extra NOT LIKE 'VIRTUAL%'
          AND NOT ((t.sys != '' OR t.kind = 'SEQUENCE') AND column_name IN ('next_not_cached_value', 'cycle_count',
            'created', 'modified', 'last_executed', 'status', 'originator', 'timestamp', 'grantor'));
        EXECUTE IMMEDIATE CONCAT('SELECT BINARY CONCAT(', QUOTE(CONCAT('rows of ', t.name)), CASE
          WHEN t.sys IN ('proc', 'event') THEN \", ' for ', db, '.', name\"
          WHEN t.sys RLIKE '_priv$|^db$|^roles_' THEN \", ' for ', user, '@', host\" ELSE '' END,
          '), COUNT(*), SUM(CAST(CONV(LEFT(MD5(CONCAT_WS(0x2c, ', @row, ')), 16), 16, 10) AS UNSIGNED)) FROM ', t.name,
          IF(t.kind = 'SYSTEM VERSIONED', ' FOR SYSTEM_TIME ALL', ''), ' AS t', IF(t.sys = '', '', ' GROUP BY 1'));
      END IF;
    END FOR" --delimiter=// --skip-raw --unbuffered | sed -uE '/\t/!{N; s/\n/\t/; s/ AUTO_INCREMENT=[0-9]+//}'
}

# The source is read in a snapshot, and all servers of the target while the replica stands at that snapshot's position.
compare() (
  folder=$(mktemp -d) readers=()
  trap '[ $? = 0 ] || warn "The clients have not moved."; rm -r -- "$folder"; sql "$to" "STOP SLAVE; START SLAVE"' EXIT
  sql "$to" "STOP SLAVE"
  describe "$from" | {
    read -r offset log
    position=$(sql "$from" "SELECT BINLOG_GTID_POS($(quoted "$log"), $offset)")
    sql "$to" "START SLAVE UNTIL master_gtid_pos='$position'"
    await_replica "'$position'"
    for server in ${setting[$target]}; do
      describe "$server" | sed 1d | sort >"$folder/$server" & readers+=($!)
    done
    sort >"$folder/source"
    for reader in "${readers[@]}"; do wait "$reader"; done
  }
  for server in ${setting[$target]}; do
    names=$(comm -3 "$folder/source" "$folder/$server" | sed -E 's/^\t?([^\t]*).*/  \1/' | uniq)
    [ -z "$names" ] || fail "$server differs from $from, so copy again:" "$names"
  done
)

# --- Checks

check_servers() {
  local cluster server facts identity size state binlog server_id domain scheduler events servers
  local -A identities=() old_ids=() schedulers=()
  for cluster in old new; do
    read -ra servers <<<"${setting[$cluster]}"
    for server in "${servers[@]}"; do
      facts=$(sql "$server" "SELECT MD5(CONCAT($(status_value wsrep_cluster_state_uuid), $(status_value wsrep_provider_name))),
        $(status_value wsrep_cluster_size), @@log_bin AND @@log_slave_updates, @@global.server_id, @@global.gtid_domain_id,
        @@event_scheduler, EXISTS (SELECT 1 FROM mysql.event WHERE status = 'ENABLED'),
        $(status_value wsrep_local_state_comment)") || fail "Cannot use $server. Nothing was changed."
      read -r identity size binlog server_id domain scheduler events state <<<"$facts"
      schedulers[$server]=$scheduler schedulers[$cluster]+=" $scheduler$events"
      if [ -z "${identities[$cluster]:-}" ]; then
        identities[$cluster]=$identity
        [ "$binlog" = 1 ] || problem "$server needs log_bin and log_slave_updates."
        [ "$size" -le ${#servers[@]} ] || warn "Warning: the $cluster cluster has $size members, and $config names ${#servers[@]}." \
          "  Leave out only arbitrators: a move does not disconnect the clients of a server that is not named."
      fi
      [ "$identity" = "${identities[$cluster]}" ] || problem "$server is not in the cluster of ${servers[0]}."
      [[ $cluster = "$source" || $state = Synced ]] || problem "$server is $state, not Synced."
      [[ $cluster = "$source" || $events = 0 ]] || problem "$server has enabled events, so both clusters would run events."
      if [ $cluster = old ]; then
        old_ids[server $server_id]=1 old_ids[domain $domain]=1
      elif [ -n "${old_ids[server $server_id]:-}${old_ids[domain $domain]:-}" ]; then
        problem "$server needs a server_id and a gtid_domain_id that no old server uses."
      fi
    done
  done
  [ "${identities[old]}" != "${identities[new]}" ] || fail "$from and $to are in the same cluster. Nothing was changed."
  [[ ${schedulers[$source]} != *ON1* || ${schedulers[$to]} = ON ]] || problem "$to needs event_scheduler=ON for the events."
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

run_checks() {  # afterwards, `replica` and `follows` describe the target
  local tables
  check_servers
  read_replica "$from"
  ! is_following "$to" || fail "The $target cluster has the clients: $from is its replica. Nothing was changed."
  [ -z "$follows" ] || fail "$from is a replica of $follows, which the change-over would replace."
  [ ! -e "$(record_of "$source")" ] || fail "The clients are locked out of the $source cluster. Nothing was changed." \
    "If a move has failed, run: hauberk-change-over unlock $source"
  read_replica "$to"
  [ -z "$follows" ] || is_following "$from" || fail "$to is a replica of $follows, which the change-over would replace."
  [[ -z $follows || -z $(replica_error) ]] || problem "The replication at $to does not work: $(replica_error)"
  check_health_ports
  tables=$(sql "$from" "SELECT CONCAT('  ', $(full_name table_schema table_name), ' (', IFNULL(engine, table_comment), ')')
    FROM information_schema.tables WHERE $is_stored AND BINARY table_schema NOT IN ('mysql', 'sys') AND table_type != 'VIEW'
    AND NOT engine <=> 'InnoDB' ORDER BY 1")
  [ -z "$tables" ] || problem "These tables are not InnoDB, so their rows are not replicated, and can differ between servers:" \
    "$tables" "Convert them as /usr/share/doc/hauberk/docs/mariadb.md says. ALTER TABLE alone would keep the differences."
  [ $problems = 0 ] || fail "Nothing was changed."
}

# --- Commands

check() {
  echo "The checks have passed.${follows:+ $to follows $from, and lags by ${replica[Seconds_Behind_Master]/NULL/?} s.}"
}

follow() {
  local first_log="CONCAT(SUBSTRING_INDEX(@@log_bin_basename, '/', -1), '.000001')" position is_fresh
  is_fresh=$(sql "$to" "SELECT BINLOG_GTID_POS($first_log, 4) = @@gtid_binlog_pos")
  [[ $is_fresh = 1 && -z $follows ]] || fail "$to is not a fresh copy: it has had writes, or follows. Nothing was changed."
  position=$(sql "$from" "SELECT BINLOG_GTID_POS($(quoted "${words[3]}"), ${words[4]})")
  [ "$position" != NULL ] || fail "The binary log of $from has no position ${words[*]:3}. Nothing was changed."
  lock_accounts "$target"
  start_replica "$to" "$from" "$position"
  sql "$to" "FLUSH PRIVILEGES"  # logs a GTID of the target's domain, without which gtid_strict_mode can refuse the reversal
  await_replica
  echo "$to follows $from. The clients are locked out of the $target cluster until you move them."
}

undo_move() {
  trap '' INT TERM HUP PIPE
  reopen "$source" || fail "The $source cluster may still be locked. Run: hauberk-change-over unlock $source"
  warn "The clients stay at the $source cluster."
}

move() {
  local deadline position
  [ -n "$follows" ] || fail "$to does not follow $from. Run first: hauberk-change-over follow --to $target"
  await_replica
  lock_accounts "$target"  # those that are new since the copy
  echo "Comparing the clusters. The clients go on meanwhile."
  compare
  await_replica
  touch -- "$(record_of "$source")"
  trap undo_move EXIT
  stop_events
  end_connections "$is_running_event" $((SECONDS + setting[wait]))

  # From here on the clients wait, so each connection to a server counts.
  deadline=$((SECONDS + setting[wait]))
  lock_accounts "$source"
  end_connections TRUE $deadline
  await_replica '' $deadline
  stop_events
  enabled+=$(open_accounts "$from" "$is_loaded")
  [ -z "$enabled" ] || fail "An account or an event was enabled during the move."

  trap 'warn "Both clusters may be locked. Run: hauberk-change-over unlock $source" "Then copy again before you move."' EXIT
  position=$(sql "$to" "STOP SLAVE; RESET SLAVE ALL; FLUSH LOCAL BINARY LOGS; SELECT @@gtid_binlog_pos")
  start_replica "$from" "$to" "$position"
  alter_accounts "$target" UNLOCK "$(<"$(record_of "$source")")"
  trap - EXIT
  echo "The $target cluster takes the clients now. Point your load balancer at it."
  # The move has succeeded even if these fail, and the caller must go on to reload the load balancer.
  start_events "$target" || warn "Warning: not all events are enabled. Run: hauberk-change-over unlock $target"
  (read_replica "$from" && [ -z "$(replica_error)" ]) ||
    warn "Warning: there may be no way back. Run: hauberk-change-over check --to $source"
}

finish() {
  read_replica "$to"
  [[ -z $follows && ! -e $(record_of "$target") ]] || fail "The $target cluster does not have the clients. Nothing was changed."
  read_replica "$from"
  ! is_following "$to" || sql "$from" "STOP SLAVE; RESET SLAVE ALL"
  sql "$to" "DROP USER mover"
  echo "The replication has ended. The $source cluster stays locked, and you can shut it down."
}

unlock() {
  local record server open result
  record=$(record_of "$target")
  [ -e "$record" ] || fail "There is no $record, so no account of the $target cluster is known to be locked."
  for server in ${setting[$source]}; do
    if open=$(open_accounts "$server" "$is_loaded" 2>&1); then
      [ -z "$open" ] || ! grep -qxFf "$record" <<<"$open" ||
        fail "$server takes clients, and both clusters would write. Run instead: hauberk-change-over move --to $target"
    elif [[ $open =~ ERROR\ (2002|2003|2005|2013|1047|1205) ]]; then  # unreachable, or without a quorum
      warn "Warning: $server is down. When it returns, keep clients away from it, and its event scheduler off."
    else
      fail "$open" "Cannot tell whether $server takes clients. Nothing was changed."
    fi
  done
  read_replica "$to"
  if is_following "$from"; then
    result=$(sql "$to" "SELECT MASTER_GTID_WAIT('${replica[Gtid_IO_Pos]}', ${setting[wait]})")
    [ "$result" = 0 ] || fail "$to has not applied all that it has received. Nothing was changed." "$(replica_error)" \
      "Try again, or give up those transactions with STOP SLAVE and RESET SLAVE ALL there."
    sql "$to" "STOP SLAVE; RESET SLAVE ALL"
  fi
  reopen "$target"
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
[[ ${words[*]} =~ ^((check|move)\ --to|finish\ --keep|unlock)\ (old|new)$ ||
  ${words[*]} =~ ^(follow)\ (--to)\ (old|new)\ [^\ ]+\ [0-9]{1,18}$ ]] || misuse "expected a command, such as: check --to new"
command=${BASH_REMATCH[1]%% *} target=${BASH_REMATCH[3]} source=old
[ "$target" = new ] || source=new
read_settings
command -v mariadb >/dev/null || fail "mariadb is missing. On Debian, install the package mariadb-client."
from=$(first_of $source) to=$(first_of "$target")
trap 'exit 1' INT TERM HUP
[[ $command = finish || $command = unlock ]] || run_checks
case $command in check) check ;; follow) follow ;; move) move ;; finish) finish ;; unlock) unlock ;; esac
