# The cases of `run` in which an administrator does what PostgreSQL's manual describes.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

server_id() { head -n 1 "$(data "$1")/postmaster.pid"; }
client() { owner "$BIN/$1" -h "$ROOT/$2" "${@:3}"; }
set_options() {
  set_option node1 "$1"
  set_option node2 "$1"
}

# The pair must be healthy, and lose nothing in a switchover.
expect_switchover() {
  insert node1 b
  settle node1 node2
  expect_no_problem node1
  expect_no_problem node2
  switch_over node1 node2
  insert node2 c
  eventually "a row is missing" has_rows node1 'a b c'
}

case_invalid-files-are-reported-and-stop-nothing() {
  start_monitored_pair
  set_options "synchronous_standby_names = 'ANY 1 (db-1, db-2)'"
  settle node1 node2
  returns 8 node1 monitor
  examination_says 1 node2 'synchronous_standby_names.*postgresql.conf'
  returns 0 node2 stop
  returns 1 node2 start
  require "the start does not name the setting" has_logged node2 'does not start; .*synchronous_standby_names'
  configure node1
  set_option node1 shared_preload_libraries=pg_stat_statement
  examination_says 1 node1 'pg_stat_statement of shared_preload_libraries is missing'
  set_option node1 shared_preload_libraries=pg_stat_statements
  expect_no_problem node1
  echo 'local all' >>"$(data node1)/pg_hba.conf"
  examination_says 1 node1 'pg_hba.conf is invalid'
}

case_restart-keeps-unlogged-tables() {
  start_monitored_pair
  sql node1 'CREATE UNLOGGED TABLE staging AS SELECT generate_series(1, 1000)'
  returns 0 node1 demote
  attempt node1
  promotion_returns 0 node1
  restart_pair
  expect "the rows" "$(sql node1 'SELECT count(*) FROM staging')" 1000
  expect_switchover
}

raise_limit() {
  start_monitored_pair
  sql node1 'ALTER SYSTEM SET max_connections = 200'
  returns 0 node1 demote
  promotion_returns 0 node1
  insert node1 b
  eventually "node2 does not pause" answers node2 'SELECT pg_get_wal_replay_pause_state()' paused
  refute "the paused standby passes its check" check node2 streaming
}

case_raises-and-lowers-a-limit() {
  raise_limit
  settle node1 node2
  eventually "node2 does not replay" has_rows node2 'a b'
  sql node1 'ALTER SYSTEM SET max_connections = 50'
  sql node2 'ALTER SYSTEM SET max_connections = 50'
  restart_pair
  expect "the limit of node1" "$(sql node1 'SHOW max_connections')" 50
  eventually "node2 does not catch up" has_replayed node2 "$(sql node1 'CHECKPOINT; SELECT pg_current_wal_lsn()')"
  restart node2
  expect "the limit of node2" "$(sql node2 'SHOW max_connections')" 50
}

case_promotes-a-standby-that-a-raised-limit-has-paused() {
  raise_limit
  eventually "node2 does not receive the WAL" answers node1 'SELECT flush_lsn = pg_current_wal_lsn() FROM pg_stat_replication' t
  lose_power node1
  takeover_returns 0
  require "node2 has lost a commit" has_rows node2 'a b'
}

case_starts-a-standby-with-the-limits-of-its-primary-at-once() {
  start_monitored_pair
  set_option node2 max_connections=20
  restart node2
  settle node1 node2
  refute "a start has failed" grep -q 'insufficient parameter settings' "$ROOT/node2/server.log"
}

case_failed-promotion-leaves-no-start-behind() {
  start_monitored_pair
  lose_power node1
  returns 0 node1 demote
  replace_program pg_ctl "[[ \$1 = start ]] && \$real \"\$@\" && sleep 5 && touch $ROOT/node1/started"
  promotion_returns 1 node1
  require "the start outlasts the promotion" test -e "$ROOT/node1/started"
}

case_consumer-cannot-block-a-demotion() {
  local consumer
  set_options wal_level=logical
  set_options wal_sender_timeout=0
  start_monitored_pair
  client pg_recvlogical node1 -d 'dbname=postgres application_name=node2' -S changes --create-slot
  (cd "$(data node1)" && client pg_recvlogical node1 -d 'dbname=postgres application_name=node2' -S changes --start -n -f /dev/null) &
  eventually "the consumer does not connect" answers node1 "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'" 2
  consumer=$(pgrep -f "^$BIN/pg_recvlogical -h $ROOT/node1 ")
  examination_says 0 node2 '^drover-notice:.*would lose the replication slots changes;'
  kill -STOP "$consumer"
  switch_over node1 node2
  require "the demotion has not ended the consumer" has_logged node1 'ended the replication client'
}

case_backup-cannot-block-a-demotion() {
  start_monitored_pair
  client pg_basebackup node1 -c fast --max-rate 32k -D "$ROOT/node1/backup" &
  eventually "the backup does not begin" answers node1 'SELECT count(*) FROM pg_stat_replication' 3
  expect_switchover
}

case_overrides-leftover-settings() {
  local setting
  start_monitored_pair
  returns 0 node2 stop
  for setting in hot_standby=off recovery_target=immediate "recovery_target_time='2020-01-01'" recovery_target_action=promote \
    recovery_target_timeline=7 wal_level=minimal max_wal_senders=0 max_connections=10 "primary_conninfo='host=$ROOT/nowhere'"; do
    set_option node2 "$setting"
  done
  (($(<"$TEMPLATE/PG_VERSION") > 15)) || set_option node2 promote_trigger_file=PG_VERSION
  owner touch "$(data node2)"/{recovery.conf,recovery.signal,promote}
  returns 0 node2 start
  expect_switchover
}

has_no_sender() { ! pgrep -P "$(server_id node1)" -f walsender; }
occupy_connection() {
  sql node1 'SELECT pg_sleep(600)' &>/dev/null &
  [ "$(pgrep -c -P "$(server_id node1)" -f 'SELECT *$')" = 4 ]
}

case_full-server-is-not-dead() {
  set_option node1 max_connections=4
  start_monitored_pair
  # Without the periodic records of this process, the standby receives nothing new after its restart.
  kill -STOP "$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'background writer'")"
  parameters=(rejoin_stall_timeout=1)
  eventually "the connections are not used up" occupy_connection
  refute "the server is not full" sql node1 SELECT
  monitor_primary node1
  sleep 2
  monitor_primary node1
  returns 8 node1 monitor
  expect "the scores" "$(scores)" '1001 1000'
  returns 0 node2 stop
  eventually "the sender does not exit" has_no_sender
  monitor_primary node1
  expect "the scores without a standby" "$(scores)" '1001 -1000'
  parameters=()
  returns 0 node2 start
  eventually "node2 does not follow a full primary" follows node2
}

case_silent-server-fails-only-after-the-limit() {
  start_monitored_pair
  kill -STOP "$(server_id node1)"
  monitor_primary node1 OCF_RESKEY_CRM_meta_timeout=5000
  touch -d '-1 hour' "$(state_file node1 silent)"
  returns 1 node1 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted,timeout=5000}
  returns 0 node1 demote
  promotion_returns 0 node1
}

# PostgreSQL takes any process of its user for the owner of a lock, including a killed server that nobody has reaped yet.
case_starts-although-another-process-has-the-id-in-the-locks() {
  local lock other
  owner mkdir "$ROOT/node1/more sockets"
  set_option node1 "unix_socket_directories = '$ROOT/node1, \"$ROOT/node1/more sockets\"'"
  start_monitored_pair
  cp "$ROOT/node1/.s.PGSQL.5432.lock" "$ROOT/lock"
  returns 0 node1 demote
  returns 0 node1 stop
  other=$(owner sh -c 'sleep 120 >/dev/null 2>&1 & echo $!')
  for lock in "$ROOT"/node1/{,'more sockets/'}.s.PGSQL.5432.lock "$(data node1)/postmaster.pid"; do
    sed "1s/.*/$other/" "$ROOT/lock" | owner tee "$lock" >/dev/null
  done
  returns 0 node1 start
  promotion_returns 0 node1
  require "the other process was ended" kill "$other"
}

case_survives-routine-maintenance() {
  local before statement
  start_monitored_pair
  before=$(server_id node1)
  for statement in 'VACUUM FULL rows, pg_class' 'CREATE INDEX CONCURRENTLY ON rows (name)' 'REINDEX TABLE rows' 'SELECT pg_rotate_logfile()' \
    'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()' 'CREATE DATABASE restored'; do
    sql node1 "$statement" >/dev/null
    monitor_primary node1
  done
  client pg_dump node2 -Fc postgres | client pg_restore node1 -d restored
  sql node1 'DROP DATABASE restored'
  settle node1 node2
  expect "the primary's process" "$(server_id node1)" "$before"
  expect_switchover
}

case_survives-strict-defaults-for-sessions() {
  start_monitored_pair
  sql node1 "ALTER USER postgres SET default_transaction_isolation = serializable; ALTER USER postgres SET default_transaction_read_only = on"
  export PGOPTIONS='-c default_transaction_isolation=read\ committed -c default_transaction_read_only=off'
  expect_switchover
  require "the check fails" env -u PGOPTIONS "$OCF/lib/drover/pgsql-check" streaming -h "$ROOT/node1"
}

case_survives-a-restart-by-hand() {
  start_monitored_pair
  restart_pair
  server node1 restart
  server node2 restart
  expect_switchover
}

case_backs-up-a-standby-with-a-paused-replay() {
  start_monitored_pair
  sql node2 'SELECT pg_wal_replay_pause()'
  client pg_basebackup node2 -N -c fast -D "$ROOT/node2/backup"
  insert node1 b
  attempt node2
  require "the pause was ended" has_rows node2 a
  switch_over node1 node2
  require "node2 has lost a commit" has_rows node2 'a b'
}

case_keeps-a-prepared-transaction() {
  set_options max_prepared_transactions=2
  start_monitored_pair
  sql node1 "BEGIN; INSERT INTO rows VALUES ('d'); PREPARE TRANSACTION 'open'"
  expect_switchover
  sql node2 "COMMIT PREPARED 'open'"
  require "the prepared row is missing" has_rows node2 'a b c d'
}

case_survives-a-failing-archive() {
  set_options archive_mode=on
  set_options archive_command=false
  start_monitored_pair
  sql node1 'SELECT pg_switch_wal()' >/dev/null
  expect_switchover
}

has_exited() { [ ! -e "/proc/$1/cwd" ]; }

case_recovers-from-a-killed-backend() {
  local before
  start_monitored_pair
  restart_pair
  before=$(server_id node1)
  kill -KILL "$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")"
  eventually "the server recovers without a comparison" has_exited "$before"
  returns 9 node1 monitor OCF_RESKEY_CRM_meta_interval=1000
  returns 0 node1 demote
  promotion_returns 0 node1
  expect_switchover
}

# The procedure of docs/postgresql.md.
case_restores-a-backup-to-a-point-in-time() {
  install -d -o postgres "$ROOT/archive"
  set_options archive_mode=on
  set_options "archive_command = 'cp %p $ROOT/archive/%f'"
  start_monitored_pair
  client pg_basebackup node1 -N -c fast -D "$ROOT/node1/backup"
  sql node1 "SELECT pg_create_restore_point('before')" >/dev/null
  sql node1 'DELETE FROM rows'
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname=node1
  returns 0 node1 stop
  returns 0 node2 stop
  : >"$CLUSTER/promoted"
  rm -r "$(data node1)"
  mv "$ROOT/node1/backup" "$(data node1)"
  set_option node1 "restore_command = 'cp $ROOT/archive/%f %p'"
  set_option node1 recovery_target_name=before
  set_option node1 recovery_target_action=promote
  owner touch "$(data node1)/recovery.signal"
  server node1 start
  eventually "the recovery does not end" answers node1 'SELECT pg_is_in_recovery()' f
  set_up node2 standby --replace
  server node1 stop
  returns 0 node1 start
  returns 0 node2 start
  promotion_returns 0 node1
  expect_switchover
}

case_rewinds-although-the-public-may-not-connect() {
  fail_over
  sql node2 'REVOKE CONNECT ON DATABASE postgres, template1 FROM PUBLIC'
  returns 0 node1 start
  expect_rejoin
  refute "a copy was taken instead of a rewind" test -e "$(set_aside data)"
}

case_names-refused-logins() {
  set_option node1 synchronous_standby_names=node2
  start_monitored_pair
  sql node1 'ALTER DATABASE postgres CONNECTION LIMIT 0'
  examination_says 0 node2 '^drover-notice:a rejoin would need a whole copy'
  owner sed -i '1i local all postgres scram-sha-256' "$(data node1)/pg_hba.conf"
  server node1 reload
  examination_says 1 node1 'cannot log in locally.*no password supplied'
  monitor_primary node1
}
