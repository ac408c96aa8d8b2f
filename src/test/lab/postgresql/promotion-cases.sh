# The cases of `run` about scores, promotions, and the commits that a repair discards.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

promote_by_hand() {
  start_monitored_pair
  sql node2 'SELECT pg_promote()' >/dev/null
  insert node2 stray
  insert node1 b
}

case_repairs-a-stray-primary-and-reports-its-commits() {
  promote_by_hand
  insert node2 stray
  returns 8 node2 monitor
  expect "the scores after a probe" "$(scores)" '1001 1000'
  returns 1 node2 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted}
  returns 1 node2 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Unpromoted}
  expect "the scores" "$(scores)" '1001 -1000'
  restart node2
  settle node1 node2
  eventually "node2 does not have the rows of node1" has_rows node2 'a b'
  refute "a copy was taken instead of a rewind" test -e "$(attribute node2 db-set-aside)/data"
  examination_says 0 node2 "^drover-notice:.* aside 2 commits .*$(attribute node2 db-set-aside)"
  rm -r "$(attribute node2 db-set-aside)"
  expect_no_problem node2
  refute "a file of the stray timeline is left" compgen -G "$(data node2)/pg_wal/00000002*"
  restart_pair
}

# A monitor during the promotion finds a standby without a stream, and starts the worker.
case_worker-leaves-a-stray-primary-to-the-monitor() {
  promote_by_hand
  sql node2 CHECKPOINT
  returns 0 node2 work
  returns 1 node2 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Unpromoted}
  require "the monitor does not name the promotion" has_logged node2 'has not promoted it'
}

case_unnoticed-stray-timeline-loses-after-a-power-loss() {
  local node
  promote_by_hand
  : >"$CLUSTER/promoted"
  for node in node1 node2; do
    lose_power $node
    returns 0 $node start
  done
  promotion_returns 1 node2
  promotion_returns 0 node1
  settle node1 node2
  eventually "node2 does not have the rows of node1" has_rows node2 'a b'
  examination_says 0 node2 'aside 1 commit '
}

case_stray-primary-is-not-adopted-while-the-real-one-is-stopped() {
  promote_by_hand
  server node1 stop
  lead node2
  returns 0 node1 start
  attempt node1
  returns 1 node2 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted}
  expect "the scores" "$(scores)" '1001 -1000'
  returns 0 node2 demote
  promotion_returns 0 node1
  require "node1 has lost a commit" has_rows node1 'a b'
}

case_adopts-a-primary-that-an-operator-has-scored() {
  promote_by_hand
  server node1 stop
  lead node2
  echo 1001 >"$CLUSTER/node2/master-db"
  monitor_primary node2
  expect "the scores" "$(scores)" '-1000 1001'
}

case_never-switches-over-to-a-stray-primary() {
  promote_by_hand
  returns 0 node1 demote
  promotion_returns 1 node2
  returns 0 node2 demote
  promotion_returns 0 node1
  require "node1 has lost a commit" has_rows node1 'a b'
}

case_never-promotes-a-standby-that-leaves-recovery-after-the-notification() {
  start_monitored_pair
  returns 0 node1 demote
  announce node2 active_uname='node1 node2'
  sql node2 'SELECT pg_promote()' >/dev/null
  returns 1 node2 promote
}

case_scores-no-other-replication-client() {
  local name
  start_monitored_pair
  cut_replication
  for name in node node2 node22; do
    owner mkdir "$ROOT/node1/$name"
    owner "$BIN/pg_receivewal" -n --synchronous -D "$ROOT/node1/$name" -d "host=$ROOT/node1 application_name=$name" &>/dev/null &
  done
  eventually "the clients do not connect" answers node1 "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'" 3
  monitor_primary node1
  expect "the scores" "$(scores)" '1001 -1000'
  lose_power node1
  takeover_returns 1
}

case_outdates-a-standby-beyond-maxlag() {
  parameters=(maxlag=10000)
  start_monitored_pair
  kill -STOP "$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')"
  sql node1 'CREATE TABLE filler AS SELECT generate_series(1, 1000)'
  monitor_primary node1
  expect "the scores" "$(scores)" '1001 -1000'
}

case_reports-scores-that-cannot-be-stored() {
  start_monitored_pair
  touch "$CLUSTER/leaderless"
  cut_replication
  monitor_primary node1
  sleep 5
  examination_says 1 node1 'scores are not up to date'
  rm "$CLUSTER/leaderless"
  monitor_primary node1
  expect_no_problem node1
}

case_standby-that-was-cut-off-waits-for-an-operator() {
  parameters=(max_silence=1)
  start_monitored_pair
  touch "$CLUSTER/leaderless"
  cut_replication
  insert node1 b
  sleep 3
  attempt node2
  lose_power node1
  rm "$CLUSTER/leaderless"
  takeover_returns 1
  require "the refusal names no command" has_logged node2 'drover resource accept-data db node2'
  restart node2
  expect "the scores" "$(scores)" '1001 -1000'
  echo 1000 >"$CLUSTER/node2/master-db"
  takeover_returns 0
}

case_standby-is-not-promoted-after-a-failed-fencing() {
  start_monitored_pair
  cut_replication
  insert node1 b
  sleep 1
  date +%s >"$CLUSTER/failed-fencing"
  lose_power node1
  takeover_returns 1
  echo 1000 >"$CLUSTER/node2/master-db"
  takeover_returns 0
}

case_standby-remembers-a-failed-fencing-that-its-daemon-forgets() {
  start_monitored_pair
  cut_replication
  sleep 1
  date +%s >"$CLUSTER/failed-fencing"
  attempt node2
  rm "$CLUSTER/failed-fencing"
  lose_power node1
  takeover_returns 1
}

case_standby-that-has-streamed-since-a-failed-fencing-is-promoted() {
  date +%s >"$CLUSTER/failed-fencing"
  start_monitored_pair
  lose_power node1
  touch "$CLUSTER/leaderless"
  attempt node2
  rm "$CLUSTER/leaderless"
  takeover_returns 0
}

has_lost_trust() { attempt node2 && [ ! -e "$(state_file node2 trusted-until)" ]; }

case_standby-that-saw-the-primary-continue-is-not-promoted() {
  start_monitored_pair
  touch "$CLUSTER/leaderless"
  sql node1 'ALTER USER replicator NOREPLICATION'
  eventually "node2 still streams" has_no_standby
  eventually "node2 does not notice the primary" has_lost_trust
  lose_power node1
  rm "$CLUSTER/leaderless"
  takeover_returns 1
}

case_standby-that-has-rebooted-is-not-promoted-alone() {
  start_monitored_pair
  lose_power node2
  insert node1 b
  lose_power node1
  returns 0 node2 start
  takeover_returns 1
}

# expect_trust_renewed COMMAND…: the command tells the cluster about the end of the primary.
expect_trust_renewed() {
  local limit
  start_monitored_pair
  limit=$(<"$(state_file node2 trusted-until)")
  lose_power node1
  "$@"
  eventually "node2 still streams" answers node2 "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'" 0
  sleep 1
  attempt node2
  require "the trust was not renewed" test "$(<"$(state_file node2 trusted-until)")" -gt "$limit"
  takeover_returns 0
}
case_standby-stays-trusted-after-the-primary-was-fenced() { expect_trust_renewed rm "$CLUSTER/promoted"; }
case_standby-stays-trusted-during-a-long-demotion() { expect_trust_renewed touch "$CLUSTER/demoting"; }

stop_primary_with_unreplicated_commit() {
  start_monitored_pair
  cut_replication
  insert node1 b
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname=node1
  returns 0 node1 stop
}
case_compares-with-a-primary-that-was-stopped() {
  stop_primary_with_unreplicated_commit
  takeover_returns 1
}
case_compares-with-a-primary-that-an-earlier-transition-has-stopped() {
  stop_primary_with_unreplicated_commit
  notified=node2 announce node2 active_uname=node2
  returns 1 node2 promote
  require "the refusal does not name node1" has_logged node2 'node1 has more WAL'
}

case_stopped-primary-rejoins-without-an-ordinary-connection() {
  start_monitored_pair
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname=node1
  returns 0 node1 stop
  takeover_returns 0
  sql node2 'ALTER DATABASE postgres CONNECTION LIMIT 0'
  returns 0 node1 start
  settle node2 node1
}

case_crashed-primary-rejoins-although-waiting-commits-use-all-connections() {
  parameters=(rejoin_stall_timeout=20)
  crash_with_unreplicated_commit
  promote_node2
  sql node2 'CREATE TABLE orders ()'
  make_synchronous
  set_option node2 max_connections=6
  server node2 restart
  for _ in 1 2 3; do sql node2 'INSERT INTO orders DEFAULT VALUES' & done
  eventually "the commits do not wait" answers node2 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'" 3
  returns 0 node1 start
  expect_rejoin
  eventually "the commits still wait" answers node2 'SELECT count(*) FROM orders' 3
  examination_says 0 node1 'aside 1 commit '
}

case_third-node-with-more-wal-prevents-a-promotion-until-it-is-stopped() {
  start_monitored_pair
  lose_power node1
  : >"$CLUSTER/promoted"
  mkdir "$CLUSTER/node3"
  echo "1#$((1 << 32))" >"$CLUSTER/node3/lsn_location-db"
  notified=node2 announce node2 active_uname='node2 node3'
  returns 1 node2 promote
  require "the refusal names no way out" has_logged node2 'drover resource accept-data db node2'
  restart node2
  echo 1000 >"$CLUSTER/node2/master-db"
  notified=node2 announce node2 active_uname='node2 node3' stop_uname=node3
  returns 0 node2 promote
}

case_counts-commits-beside-empty-wal-files() {
  crash_with_unreplicated_commit
  returns 0 node1 start
  owner truncate -s 1M "$(data node1)"/pg_wal/000000010000000000000F{10..19}
  promote_node2
  expect_rejoin
  examination_says 0 node1 'aside 1 commit '
}

# lose_wal [ROW…]: the primary crashes, and loses the WAL of `b` and these rows. One commit is less than its recovery will write.
lose_wal() {
  local file row
  make_synchronous
  start_monitored_pair
  insert node1 a
  sql node1 "CHECKPOINT; DELETE FROM rows WHERE ctid = '(0,2)'"
  sql node1 'SELECT pg_switch_wal()' >/dev/null
  for row in b "$@"; do insert node1 "$row"; done
  file=$(sql node1 'SELECT pg_walfile_name(pg_current_wal_lsn())')
  lose_power node1
  rm "$(data node1)/pg_wal/$file"
}

case_promotes-the-standby-if-the-primary-has-lost-wal() {
  lose_wal
  returns 0 node1 demote
  sleep 1 # time for node2 to reconnect
  promotion_returns 1 node1
  expect "the scores" "$(scores)" '-1000 1000'
  restart node1
  promotion_returns 0 node2
  expect_rejoin
  expect_no_problem node1
}

case_compares-with-a-standby-that-answers-no-query() {
  lose_wal
  returns 0 node1 demote
  replace_program psql 'exit 2'
  promotion_returns 1 node1
  require "the refusal does not name node2" has_logged node1 'node2 has more WAL'
}

case_copies-a-returning-primary-that-has-lost-wal() {
  lose_wal
  takeover_returns 0
  returns 0 node1 start
  expect_rejoin
  require "the damaged data was not replaced" test -e "$(set_aside data)"
}

case_promotes-a-recovered-primary-whose-standby-has-as-much() {
  start_monitored_pair
  lose_power node1
  returns 0 node1 demote
  promotion_returns 0 node1
  settle node1 node2
  lose_power node1
  returns 0 node1 demote
  replace_program psql 'exit 2'
  promotion_returns 0 node1
  restore_program psql
  settle node1 node2
}

has_given_up() { eventually "the worker does not end" is_idle node2 && ! monitor node2; }

promote_without_standby() {
  lose_power node2
  returns 0 node1 demote
  notified=node1 announce node1 active_uname=node1
  returns 0 node1 promote
  monitor_primary node1
}

# expect_standby_kept COMMITS: the primary lacks these commits of node2.
expect_standby_kept() {
  returns 0 node2 start
  eventually "the rejoin is not given up" has_given_up
  returns 0 node2 stop
  returns 1 node2 start
  require "the refusal does not name the commit" has_logged node2 "synchronous standby has WAL with $1 "
  touch "$(data node2).rejoin/overwrite"
  returns 0 node2 start
  settle node1 node2
  examination_says 0 node2 "aside $1 "
  refute "the permission remains" test -e "$(data node2).rejoin/overwrite"
}
case_keeps-a-synchronous-standby-with-one-more-commit() {
  lose_wal
  promote_without_standby
  expect_standby_kept '1 commit'
}
case_keeps-a-synchronous-standby-with-many-more-commits() {
  lose_wal {1..9}
  promote_without_standby
  expect_standby_kept '10 commits'
}

case_keeps-a-synchronous-standby-that-starts-while-the-primary-is-silent() {
  lose_wal
  promote_without_standby
  rm "$ROOT/address"
  returns 0 node2 start
  attempt node2
  lead node1
  sleep 1 # time for node2 to connect
  expect_standby_kept '1 commit'
}

case_keeps-a-synchronous-standby-that-starts-before-a-promotion() {
  lose_wal
  promote_without_standby
  : >"$CLUSTER/promoted"
  returns 0 node1 demote
  returns 0 node2 start
  promotion_returns 0 node1
  expect_standby_kept '1 commit'
}

case_keeps-a-synchronous-standby-whose-primary-was-recovered-by-hand() {
  lose_wal {1..9}
  lose_power node2
  rm "$(data node1)/postmaster.pid"
  server node1 start
  expect_standby_kept 'at least 10 commits'
}

case_standby-that-starts-while-the-primary-is-silent-follows-it-later() {
  start_monitored_pair
  cut_replication
  restart node2
  lead node1
  expect_switchover
  expect "the directory of a repair" "$(attribute node2 db-set-aside)" ''
}

case_starts-a-standby-that-has-missed-a-crash-of-the-primary() {
  set_option node2 synchronous_standby_names=node1
  start_monitored_pair
  lose_power node2
  insert node1 b
  lose_power node1
  returns 0 node1 demote
  notified=node1 announce node1 active_uname=node1
  returns 0 node1 promote
  returns 0 node2 start
  settle node1 node2
  expect "the directory of a repair" "$(attribute node2 db-set-aside)" ''
}

case_reports-the-commits-of-a-former-primary() {
  set_option node2 synchronous_standby_names=node1
  set_option node2 synchronous_commit=local
  crash_with_unreplicated_commit
  set_option node1 synchronous_standby_names=node2
  returns 0 node1 start
  promote_node2
  expect_rejoin
  examination_says 0 node1 "aside 1 commit .*$(attribute node1 db-set-aside)"
}

case_first-start-scores-only-the-data-of-a-primary() {
  start_pair
  server node2 stop
  server node1 stop
  : >"$CLUSTER/promoted"
  returns 0 node2 start
  returns 0 node1 start
  expect "the scores" "$(scores)" '1 '
  promotion_returns 0 node1
  returns 0 node1 promote
}
