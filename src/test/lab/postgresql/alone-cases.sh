# The cases of `run` about a synchronous primary that continues alone.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

marks() { (cd "$CLUSTER" && compgen -G 'node?/ineligible-db' | cut -d/ -f1 | paste -sd ' ') || true; }
is_waiting_on() { [ -n "$(sql "$1" 'SHOW synchronous_standby_names')" ]; }
has_left() { monitor_primary "$1" && ! is_waiting_on "$1"; }

# write_as_leader FLAGS NOTE MARK NODE…: what the leader writes by itself, or for an operator.
write_as_leader() {
  local node
  for node in "${@:4}"; do echo "$3" >"$CLUSTER/$node/ineligible-db"; done
  echo "0-0-$1[$2]$EPOCHREALTIME" >"$CLUSTER/version"
}
present_note() { sed 's/.*\[\(.*\)].*/\1/' "$CLUSTER/version"; }
# release_primary STANDBY
release_primary() { write_as_leader released- "$(present_note)" true "$1"; }
# accept_data NODE OTHER
accept_data() {
  rm -f "$CLUSTER/$1/ineligible-db"
  write_as_leader '' accepted true "$2"
}

start_pair_that_may_continue() {
  parameters=(continue_alone_after=1)
  make_synchronous
  start_monitored_pair
  require "there is no record" test -e "$CLUSTER/version"
  expect "the marks" "$(marks)" ''
}

continue_alone() {
  start_pair_that_may_continue
  cut_replication
  eventually "node1 does not continue alone" has_left node1
  expect "the marks and scores" "$(marks) $(scores)" 'node2 1001 -1000'
  insert node1 b
}

case_continues-alone-and-waits-again-when-the-standby-has-returned() {
  continue_alone
  expect_no_problem node1
  lead node1
  settle node1 node2
  require "commits do not wait" is_waiting_on node1
  expect "the marks" "$(marks)" ''
  lose_power node1
  takeover_returns 0
  expect "the marks after the promotion" "$(marks)" node1
  require "the promotion has not begun with the waiting" is_waiting_on node2
  eventually "node2 does not continue alone" has_left node2
  insert node2 c
  require "node2 has lost a commit" has_rows node2 'a b c'
}

case_standby-of-a-primary-that-was-alone-is-not-promoted-whatever-its-score() {
  continue_alone
  lose_power node1
  echo 1000 >"$CLUSTER/node2/master-db"
  parameters=()
  takeover_returns 1
  require "the refusal names no command" has_logged node2 'drover resource accept-data db node2'
  accept_data node2 node1
  takeover_returns 0
}

case_deposed-primary-that-was-started-by-hand-does-not-take-the-record() {
  start_pair_that_may_continue
  lose_power node1
  takeover_returns 0
  lose_power node2
  rm "$(data node1)/postmaster.pid"
  server node1 start
  lead node1
  echo 1001 >"$CLUSTER/node1/master-db"
  returns 1 node1 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted}
  expect "the marks" "$(marks)" node1
  write_as_leader '' void void node1 node2
  rm "$(data node1).rejoin/standby"
  monitor_primary node1
  expect "the marks after a restore of the cluster" "$(marks)" node2
}

case_does-not-continue-alone-before-that-is-recorded() {
  start_pair_that_may_continue
  touch "$CLUSTER/leaderless"
  cut_replication
  monitor_primary node1
  touch -d '-1 hour' "$(state_file node1 absent-node2)"
  refute "node1 continues without a leader" has_left node1
  rm "$CLUSTER/leaderless"
  eventually "node1 does not continue alone" has_left node1
}

has_restored_waiting() { attempt node2 && monitor_primary node1 && is_waiting_on node1; }
has_confirmed_waiting() { cmp -s "$(state_file node1 confirmed)" "$(state_file node1 unconfirmed)"; }

case_returning-standby-is-eligible-only-after-a-checkpoint-and-a-flush() {
  local checkpointer receiver
  continue_alone
  parameters=(continue_alone_after=3600)
  checkpointer=$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
  kill -STOP "$checkpointer"
  lead node1
  eventually "the waiting is not turned on" has_restored_waiting
  receiver=$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')
  monitor_primary node1
  expect "the marks before the checkpointer has turned the waiting on" "$(marks)" node2
  kill -STOP "$receiver"
  insert node1 c
  kill -CONT "$checkpointer"
  eventually "the waiting is not confirmed" has_confirmed_waiting
  monitor_primary node1
  expect "the marks while node2 lacks a commit" "$(marks)" node2
  kill -CONT "$receiver"
  settle node1 node2
}

# A notification waits only briefly for a busy server.
is_marked_after_notification() {
  returns 0 node1 notify OCF_RESKEY_CRM_meta_notify_{type=post,operation=stop,stop_uname=node2}
  [ "$(marks)" = node2 ]
}

case_leaves-at-once-when-the-standby-was-stopped() {
  start_pair_that_may_continue
  parameters=(continue_alone_after=3600)
  returns 0 node2 stop
  eventually "the sender does not exit" has_no_sender
  eventually "the notification has no effect" is_marked_after_notification
  insert node1 b
}

case_restart-begins-with-the-waiting() {
  continue_alone
  lose_power node2
  kill -KILL "$(server_id node1)"
  returns 0 node1 demote
  notified=node1 announce node1 active_uname=node1
  returns 0 node1 promote
  require "commits do not wait" is_waiting_on node1
  eventually "node1 does not continue alone" has_left node1
}

case_strict-primary-that-is-alone-waits-again-when-the-standby-has-returned() {
  continue_alone
  parameters=()
  lead node1
  settle node1 node2
  cut_replication
  monitor_primary node1
  touch -d '-1 hour' "$(state_file node1 absent-node2)"
  refute "a strict primary continues alone" has_left node1
  expect "the marks" "$(marks)" ''
}

case_alter-system-makes-the-standby-ineligible() {
  start_pair_that_may_continue
  sql node1 "ALTER SYSTEM SET synchronous_standby_names = ''"
  server node1 reload
  eventually "the setting is not in force" has_left node1
  monitor_primary node1
  expect "the marks and scores" "$(marks) $(scores)" 'node2 1001 -1000'
  examination_says 0 node1 'commits do not wait for a standby, so none is promoted, because ALTER SYSTEM'
  sql node1 "ALTER SYSTEM SET synchronous_standby_names = 'node2'"
  server node1 reload
  settle node1 node2
  examination_says 0 node1 'cannot change for which standby its commits wait, because ALTER SYSTEM'
  sql node2 "ALTER SYSTEM SET synchronous_standby_names = 'node1'"
  server node2 reload
  examination_says 1 node2 'could not continue alone then, because ALTER SYSTEM'
}

case_continues-alone-although-its-settings-are-rewritten() {
  continue_alone
  sed -i /include_if_exists/d "$(data node1)/postgresql.conf"
  server node1 reload
  eventually "the reload has no effect" is_waiting_on node1
  eventually "node1 does not continue alone" has_left node1
}

case_lag-does-not-make-a-synchronous-standby-ineligible() {
  start_pair_that_may_continue
  parameters+=(maxlag=10000)
  kill -STOP "$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')"
  sql node1 'SET synchronous_commit = local; CREATE TABLE filler AS SELECT generate_series(1, 1000)'
  monitor_primary node1
  expect "the marks and scores" "$(marks) $(scores)" ' 1001 1000'
}

case_restores-a-mark-that-was-removed-while-it-is-alone() {
  continue_alone
  rm "$CLUSTER/node2/ineligible-db"
  monitor_primary node1
  expect "the marks" "$(marks)" node2
  rm "$CLUSTER/node2/ineligible-db"
  touch "$CLUSTER/leaderless"
  monitor_primary node1
  eventually "commits do not wait" is_waiting_on node1
}

case_failed-promotion-leaves-the-former-primary-eligible() {
  start_pair_that_may_continue
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_promote_uname=node2
  replace_program pg_ctl 'exit 1'
  promotion_returns 1 node2
  expect "the marks after the promotion" "$(marks)" node1
  restore_program pg_ctl
  returns 0 node2 demote
  expect "the marks after the demotion" "$(marks)" ''
  promotion_returns 0 node1
}

has_attribute() { [ "$(attribute "$1" "$2")" = "$3" ]; }

case_standby-stays-eligible-while-commits-wait() {
  start_pair_that_may_continue
  parameters=(continue_alone_after=3600)
  cut_replication
  monitor_primary node1
  require "commits do not wait" is_waiting_on node1
  expect "the marks and scores" "$(marks) $(scores)" ' 1001 1000'
}

case_absent-standby-prevents-a-switchover-and-lowers-its-score-when-its-trust-ends() {
  start_pair_that_may_continue
  parameters=()
  cut_replication
  monitor_primary node1
  examination_says 0 node1 '^drover-switchover-obstacle:no synchronous standby streams'
  attempt node2
  expect "the scores during the trust" "$(scores)" '1001 1000'
  echo 1 >"$(state_file node2 trusted-until)"
  attempt node2
  monitor_primary node1
  expect "the marks and scores" "$(marks) $(scores)" ' 1001 -1000'
  lead node1
  settle node1 node2
}

case_change-to-asynchronous-ends-the-record() {
  start_pair_that_may_continue
  reconfigure node1
  reconfigure node2
  settle node1 node2
  eventually "commits still wait" has_left node1
  monitor_primary node1
  examination_says 0 node1 'continue_alone_after has no effect, because replication is asynchronous'
  expect "the marks and scores" "$(marks) $(scores)" ' 1001 1000'
  refute "the record remains" test -e "$CLUSTER/version"
}

case_names-a-mistyped-setting-that-keeps-commits-waiting() {
  start_pair_that_may_continue
  set_option node1 'work_men = 8MB'
  cut_replication
  monitor_primary node1
  touch -d '-1 hour' "$(state_file node1 absent-node2)"
  monitor_primary node1
  expect "the marks" "$(marks)" ''
  examination_says 1 node1 '^drover-outage:commits wait.*ignores a reload'
  sed -i /work_men/d "$(data node1)/postgresql.conf"
  eventually "node1 does not continue alone" has_left node1
}

case_reports-commits-that-do-not-wait() {
  start_pair_that_may_continue
  sql node1 'ALTER ROLE ALL SET synchronous_commit = local'
  examination_says 0 node1 '^drover-notice:synchronous_commit is'
}

case_record-of-the-last-release-gets-the-data-without-a-mark() {
  start_pair_that_may_continue
  echo 0-7-abc >"$CLUSTER/version"
  rm "$(state_file node1 awaited)" "$(state_file node1 run-on-node2)" "$CLUSTER/node2/db-run"
  monitor_primary node1
  expect "the marks beside an earlier agent" "$(marks) $(scores)" ' 1001 1000'
  attempt node2
  eventually "the run is not confirmed" is_confirmed_without_mark
  lose_power node1
  takeover_returns 0
}
is_confirmed_without_mark() { monitor_primary node1 && [[ -z $(marks) && $(present_note) = *,$(cut -d ' ' -f 1 "$CLUSTER/node2/db-run") ]]; }

stall_standby() {
  receiver=$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')
  kill -STOP "$receiver"
  insert node1 "$1" &
  eventually "the commit does not wait" answers node1 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'" 1
}

case_leaves-a-slow-standby-and-delays-the-return-of-one-that-flaps() {
  local receiver left_at
  start_pair_that_may_continue
  stall_standby b
  eventually "node1 does not leave" has_left node1
  wait $!
  kill -CONT "$receiver"
  settle node1 node2
  stall_standby c
  eventually "node1 does not leave again" has_left node1
  wait $!
  require "no delay is announced" has_logged node1 'must stream for 30 s'
  read -r left_at _ <"$(state_file node1 left)"
  echo "$left_at 3600" >"$(state_file node1 left)"
  kill -CONT "$receiver"
  eventually "node2 does not catch up" has_rows node2 'a b c'
  for _ in 1 2 3; do
    attempt node2
    require "node1 returns at once" has_left node1
  done
  echo "$left_at 1" >"$(state_file node1 left)"
  settle node1 node2
}
