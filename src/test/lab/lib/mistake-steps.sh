# The steps of a PostgreSQL pair in which its administrator works, or makes a mistake. Sourced after lib/rejoin-steps.sh.
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=../stack/drover/settings.sh
. "$LAB/stack/drover/settings.sh"
PROGRAMS=/usr/lib/postgresql/15/bin
# The interval of the monitor, and time for the stop.
STRAY_SECONDS=10

as_postgres() { in_node "$1" setpriv --reuid postgres --regid postgres --init-groups env -C / -u HOME "${@:2}"; }
sql() { as_postgres "$1" timeout 30 "$PROGRAMS/psql" -XAtq -d postgres -c "$2"; }
operate() { try "\`drover $*\` has failed" drover_in "$primary" "$@"; }
server_id() { in_node "$1" head -n 1 "$pid_file"; }

# undisturbed COMMAND…: the primary's server must run throughout.
undisturbed() {
  local before
  before=$(server_id "$primary")
  "$@" && settle "$primary" && try "the primary was restarted" test "$(server_id "$primary")" = "$before"
}

# The wait examines the nodes at once, instead of within a minute.
await_finding() {
  drover_in "$primary" cluster wait --ready 5s >>"$LAB_RUN/commands.log" 2>&1 || true
  await_status "$1" || true
}

step_ready() { operate cluster wait --ready 90s || true; }

promote_by_hand() {
  try "the standby was not promoted" sql "$1" 'SELECT pg_promote()' &&
    try "it is not writable" sql "$1" 'SET synchronous_commit = local; CREATE TABLE stray ()'
}
# Tells bin/check-database which server the step has promoted, and by when the cluster must have stopped it.
await_end_of_stray() {
  LAB_STRAY="$(standby) $(($(now) + STRAY_SECONDS * 1000000000))"
  export LAB_STRAY
  sleep "$STRAY_SECONDS"
}

promote_beside_primary() {
  try "the standby was not promoted" sql "$(standby)" 'SELECT pg_promote(false)' && await_end_of_stray &&
    await_status 'has not promoted it'
}
step_stray-promotion() { undisturbed promote_beside_primary; }

# The probes find two primaries.
promote_in_maintenance() {
  operate property set maintenance-mode=true --wait && promote_by_hand "$(standby)" && operate resource refresh db &&
    operate property set maintenance-mode=false && await_end_of_stray
}
step_stray-in-maintenance() { undisturbed promote_in_maintenance && await_finding 'set aside 1 commit '; }

write_setting() {
  local node
  for node in $(node_names); do in_node "$node" tee /etc/postgresql/15/main/conf.d/edited.conf <<<"$1" >/dev/null; done
}
mistype_setting() {
  write_setting "synchronous_standby_names = 'ANY 1 (db-1, db-2)'"
  sleep 10
  await_finding 'synchronous_standby_names'
  write_setting ''
}
step_invalid-setting() { undisturbed mistype_setting; }

# Another replication client has a part of the nodes' names.
step_similar-name() {
  as_postgres "$primary" sh -c "setsid -f $PROGRAMS/pg_receivewal -D \$(mktemp -d) -s 1 -d application_name=node >/dev/null 2>&1"
  try "the client did not connect" within 10 has_similar_client && step_stalled-standby
}
has_similar_client() { [ -n "$(sql "$primary" "SELECT pid FROM pg_stat_replication WHERE application_name = 'node'")" ]; }

# The primary's newest WAL file is lost in a crash.
step_lost-wal() {
  local file
  sql "$primary" 'CHECKPOINT; SELECT pg_switch_wal()' >/dev/null
  sleep 3
  file=$(sql "$primary" 'SELECT pg_walfile_name(pg_current_wal_lsn())')
  in_node "$primary" rm "${pid_file%/*}/pg_wal/$file"
  in_node "$primary" kill -KILL "$(server_id "$primary")"
  settle "$(standby)"
}

clean_up_in_maintenance() {
  operate resource cleanup db && operate property set maintenance-mode=true && operate resource refresh db &&
    operate property set maintenance-mode=false
}
step_cleanup() { undisturbed clean_up_in_maintenance; }

step_restart() {
  sql "$primary" 'CREATE UNLOGGED TABLE staging AS SELECT 1'
  sql "$primary" 'ALTER SYSTEM SET max_connections = 120'
  operate resource restart db-clone && settle "$primary" &&
    try "the unlogged row or the new limit is missing" \
      test "$(sql "$primary" "SELECT current_setting('max_connections') FROM staging; DROP TABLE staging")" = 120
}
