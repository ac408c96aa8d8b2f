# The cases of `run` in which something could hold up a switchover, a failover or a rejoin.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

# fill_wal NODE FILES
fill_wal() { sql "$1" "SELECT pg_logical_emit_message(false, 'x', 'x'), pg_switch_wal() FROM generate_series(1, $2)" >/dev/null; }

# The command fails for a file that the archive has. It waits while the file `slow` exists.
use_archive() {
  install -d -o postgres "$ROOT/archive"
  touch "$ROOT/slow"
  set_options archive_mode=on
  set_options wal_keep_size=0
  set_options "archive_command = 'test ! -e $ROOT/slow || sleep 2; test ! -e $ROOT/archive/%f && cp %p $ROOT/archive/new%f && mv $ROOT/archive/new%f $ROOT/archive/%f'"
}

# Sets `backlog` to the checksums of the files that node1 has not archived.
note_backlog() {
  backlog=$(cd "$(data node1)/pg_wal" && find archive_status -name '*.ready' -printf '%f\n' | sed 's/.ready$//' | sort | xargs md5sum)
}
is_backlog_archived() { attempt node1 && (cd "$ROOT/archive" && md5sum --status -c <<<"$backlog" 2>/dev/null); }

case_slow-archive-does-not-delay-a-switchover-and-gets-all-files() {
  use_archive
  start_monitored_pair
  fill_wal node1 80
  note_backlog
  examination_says 0 node1 '^drover-notice:.* WAL files are not archived yet'
  switch_over node1 node2
  refute "the switchover has waited for the archive" is_backlog_archived
  examination_says 0 node1 '^drover-notice:.* still being archived'
  fill_wal node2 3
  sql node2 CHECKPOINT
  sql node1 CHECKPOINT
  rm "$ROOT/slow"
  eventually "the archive lacks a file" is_backlog_archived
}

case_rewind-keeps-the-wal-that-was-not-archived() {
  use_archive
  start_pair
  fill_wal node1 6
  insert node1 a
  sql node1 "DELETE FROM rows WHERE ctid = '(0,2)'"
  eventually "node2 does not catch up" has_replayed node2 "$(sql node1 'SELECT pg_current_wal_lsn()')"
  note_backlog
  lose_power node1
  rm "$ROOT/slow"
  promote_node2
  returns 0 node1 start
  expect_rejoin
  eventually "the archive lacks a file" is_backlog_archived
}

case_query-on-the-standby-does-not-delay-a-promotion() {
  set_option node2 max_standby_streaming_delay=-1
  start_monitored_pair
  sql node2 'BEGIN; TABLE rows; SELECT pg_sleep(600)' &>/dev/null &
  eventually "the query does not begin" answers node2 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 1
  sql node1 'ALTER TABLE rows ADD other int'
  insert node1 b
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_promote_uname=node2
  promotion_returns 0 node2
  require "node2 has lost a commit" has_rows node2 'a b'
}

# The recovery advances until the file `recovering` is removed.
crash_with_long_recovery() {
  parameters=(max_recovery_time=1)
  start_monitored_pair
  insert node1 b
  monitor_primary node1
  kill -KILL "$(server_id node1)"
  touch "$ROOT/recovering"
  replace_program postgres "[ \"\$1\" = --single ] || exec \$real \"\$@\"
    exec \$real \"\$@\" < <(while [ -e $ROOT/recovering ]; do echo SELECT; sleep 0.2; done; cat)"
}

case_long-recovery-gives-way-to-a-synchronous-standby() {
  make_synchronous
  crash_with_long_recovery
  returns 0 node1 demote
  expect "the attribute that bans the promotion" "$(attribute node1 db-rejoin)" rejoining
  rm "$ROOT/recovering"
  promotion_returns 0 node2
  expect_rejoin
}

case_ended-recovery-is-resumed-if-the-standby-is-lost() {
  make_synchronous
  crash_with_long_recovery
  returns 0 node1 demote
  rm "$ROOT/recovering"
  lose_power node2
  : >"$CLUSTER/promoted"
  touch -d '-1 hour' "$(state_file node1 interrupted)"
  attempt node1
  expect "the attribute that bans the promotion" "$(attribute node1 db-rejoin)" ''
  notified=node1 announce node1 active_uname=node1
  returns 0 node1 promote
  require "node1 has lost a commit" has_rows node1 'a b'
}

has_progress() { [[ $(attribute "$1" progress-db) = *$2* ]]; }

expect_whole_recovery() {
  local demotion
  returns 0 node1 demote &
  demotion=$!
  eventually "the recovery is not reported" has_progress node1 'the cluster waits'
  rm "$ROOT/recovering"
  wait "$demotion"
  expect "the report after the recovery" "$(attribute node1 progress-db)" ''
  promotion_returns 0 node1
}

case_long-recovery-waits-for-an-asynchronous-standby() {
  crash_with_long_recovery
  expect_whole_recovery
}

case_long-recovery-waits-if-the-synchronous-standby-is-outdated() {
  make_synchronous
  crash_with_long_recovery
  echo -1000 >"$CLUSTER/node2/master-db"
  expect_whole_recovery
}

case_long-recovery-waits-if-a-user-commits-locally() {
  make_synchronous
  set_options synchronous_commit=local
  crash_with_long_recovery
  expect_whole_recovery
}

case_demotion-ends-if-the-agent-itself-hangs() {
  parameters=(rejoin_stall_timeout=1)
  sed 's/^SUPERVISION_MARGIN=.*/SUPERVISION_MARGIN=1/' "$OCF/lib/drover/pgsql-supervision.sh" >"$ROOT/supervision"
  cp -a "$OCF" "$ROOT/ocf"
  OCF=$ROOT/ocf
  cp "$ROOT/supervision" "$OCF/lib/drover/pgsql-supervision.sh"
  replace_program pg_controldata 'exec sleep 600'
  returns 1 node1 demote
  require "the demotion does not name the stall" has_logged node1 'the action demote has not advanced'
}

is_waiting_because() { attempt "$1" && has_progress "$1" "$2"; }

case_rejected-login-does-not-end-a-standby() {
  local before
  parameters=(rejoin_stall_timeout=1)
  start_monitored_pair
  before=$(server_id node2)
  sql node1 'ALTER USER replicator NOLOGIN'
  eventually "node2 still streams" has_no_standby
  eventually "the cause is not reported" is_waiting_because node2 'not permitted to log in'
  attempt node2
  sql node1 'ALTER USER replicator LOGIN'
  settle node1 node2
  expect "the standby's process" "$(server_id node2)" "$before"
  expect "the report" "$(attribute node2 progress-db)" ''
}

case_rejected-login-does-not-end-a-rejoin() {
  parameters=(rejoin_stall_timeout=1)
  fail_over
  sql node2 'ALTER USER replicator NOLOGIN'
  returns 0 node1 start
  eventually "the cause is not reported" is_waiting_because node1 'not permitted to log in'
  attempt node1
  parameters=()
  sql node2 'ALTER USER replicator LOGIN'
  expect_rejoin
}

# A standby accepts no connections while the primary has a transaction with more subtransactions than it can list.
case_standby-that-streams-before-it-accepts-connections-is-kept() {
  parameters=(rejoin_max_divergence=0)
  fail_over
  sql node2 'CREATE TABLE filler ()'
  sql node2 "BEGIN; $(printf 'SAVEPOINT s; INSERT INTO filler DEFAULT VALUES; %.0s' {1..70}) SELECT pg_sleep(600)" &>/dev/null &
  eventually "the transaction does not begin" answers node2 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 1
  returns 0 node1 start
  eventually "the cause is not reported" is_waiting_because node1 'accepts no connections'
  touch -d '-1 hour' "$(state_file node1 stuck)"
  attempt node1
  attempt node1
  sql node2 "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" >/dev/null
  eventually "the transaction does not end" answers node2 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 0
  sql node2 CHECKPOINT
  expect_rejoin
}

has_no_slot() { answers node2 'SELECT count(*) FROM pg_replication_slots' 0; }

# The primary writes more than wal_keep_size while the fresh copy is synced, exchanged and replayed.
case_fresh-copy-keeps-its-wal() {
  replace_program pg_basebackup "\$real \"\$@\" && for _ in 1 2 3; do $BIN/psql -Xq -h $ROOT/node2 -d postgres \
    -c 'CREATE TABLE filler (); DROP TABLE filler' -c 'SELECT pg_switch_wal()' -c CHECKPOINT >/dev/null; done"
  fall_behind
  expect_rejoin
  eventually "the slot remains" has_no_slot
}

has_begun_copy() { monitor node1 && [ -e "$ROOT/node1/copying" ]; }

case_abandoned-copy-leaves-no-slot() {
  replace_program pg_basebackup "touch $ROOT/node1/copying; exec sleep 600"
  fall_behind
  eventually "the copy does not begin" has_begun_copy
  refute "no slot retains the WAL" has_no_slot
  returns 0 node1 stop
  eventually "the slot remains" has_no_slot
}

case_slot-of-a-copy-does-not-fill-the-disk-of-the-primary() {
  move_to_disk "$(data node2)/pg_wal"
  replace_program pg_basebackup "touch $ROOT/node1/copying; exec sleep 600"
  fall_behind
  eventually "the copy does not begin" has_begun_copy
  monitor_primary node2
  refute "the slot was dropped too early" has_no_slot
  fill_wal node2 36
  monitor_primary node2
  eventually "the slot remains" has_no_slot
}
