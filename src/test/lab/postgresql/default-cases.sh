# The cases of `run` about the mode of a new database, its changes, and the names that standbys draw.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

standby_name() { sql "$1" 'SELECT application_name FROM pg_stat_replication'; }
waits_for_drawn_name() {
  attempt "$2"
  monitor_primary "$1"
  [[ $(standby_name "$1") = "$2"-???????? && $(sql "$1" 'SELECT sync_state FROM pg_stat_replication') = quorum && -z $(marks) ]]
}
# await_protection PRIMARY STANDBY
await_protection() {
  eventually "$1 does not wait for a drawn name of $2" waits_for_drawn_name "$1" "$2"
  settle "$1" "$2"
}

start_default_pair() {
  start_pair
  sql node1 'DROP OWNED BY replicator; ALTER USER replicator RENAME TO former' 2>/dev/null
  set_up node1 primary >/dev/null
  rm -r "$(data node1)/conf.d/cluster.conf"
  sql node1 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication' >/dev/null
  await_protection node1 node2
}

# is_acknowledged NODE ROW: the commit is written in any case.
is_acknowledged() { owner timeout 3 "$BIN/psql" -XAtq -h "$ROOT/$1" -d postgres -c "INSERT INTO rows VALUES ('$2')"; }

case_new-database-is-synchronous-on-both-nodes-and-continues-alone() {
  start_default_pair
  begin_new_log node1
  returns 0 node1 validate-all
  expect "the examination" "$(<"$ROOT/node1/agent.log")" ''
  expect_no_problem node2
  insert node1 b
  switch_over node1 node2
  await_protection node2 node1
  lose_power node1
  eventually "node2 does not continue alone" has_left node2
  insert node2 c
  expect "the marks" "$(marks)" node1
  returns 0 node1 start
  await_protection node2 node1
}

case_prepared-database-keeps-its-mode-until-the-parameter-changes-it() {
  local primary standby
  start_monitored_pair
  set_up node1 primary >/dev/null
  rm "$(data node1)/conf.d/cluster.conf"
  primary=$(server_id node1) standby=$(server_id node2)
  require "commits wait" has_left node1
  examination_says 0 node1 '^drover-notice:replication is asynchronous.*resource update db replication=synchronous'
  parameters=(replication=synchronous)
  await_protection node1 node2
  parameters=(replication=asynchronous)
  eventually "commits still wait" has_left node1
  eventually "node2 keeps its drawn name" has_node_name
  settle node1 node2
  begin_new_log node1
  returns 0 node1 validate-all
  expect "the examination" "$(<"$ROOT/node1/agent.log")" ''
  expect "the servers" "$(server_id node1) $(server_id node2)" "$primary $standby"
}
has_node_name() { attempt node2 && [ "$(standby_name node1)" = node2 ]; }

case_fixed-names-are-reported-and-replaced-and-come-back() {
  make_synchronous
  start_monitored_pair
  examination_says 0 node1 '^drover-notice:synchronous_standby_names has fixed names.*replication=strict'
  parameters=(replication=strict)
  await_protection node1 node2
  parameters=()
  monitor_primary node1
  eventually "node2 keeps its drawn name" has_node_name
  settle node1 node2
  expect "the settings of the agent" "$(cat "$(state_file node1 continue-alone.conf)" "$(state_file node2 continue-alone.conf)")" ''
  parameters=(replication=asynchronous)
  eventually "commits still wait" has_left node1
}

# Another machine lacks the file in /run.
case_copy-of-the-standby-cannot-acknowledge-commits() {
  start_default_pair
  install -d -o postgres "$ROOT/node3"
  owner "$BIN/pg_basebackup" -h "$ROOT/node2" -D "$(data node3)" -N
  cp -a "$(data node2)"/{postmaster.opts,standby.signal} "$(data node3)"
  sed -i "s|$ROOT/node2|$ROOT/node3|g" "$(data node3)"/{postgresql.conf,postmaster.opts}
  pgdata[node3]=$(data node3)
  server node3 start
  eventually "the copy does not stream" check node3 streaming
  kill -STOP "$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')"
  refute "the copy has acknowledged a commit" is_acknowledged node1 b
  require "the copy lacks the commit" has_rows node3 'a b'
}

case_primary-that-is-started-by-hand-acknowledges-nothing() {
  start_default_pair
  lose_power node1
  rm "$(data node1)/postmaster.pid"
  server node1 start
  refute "a commit was acknowledged while node2 is eligible" is_acknowledged node1 b
  await_protection node1 node2
}

case_operator-ends-a-wait-without-a-monitor() {
  parameters=(replication=strict)
  start_pair
  await_protection node1 node2
  cut_replication
  server node1 stop
  sleep 3
  server node1 start
  insert node1 b &
  eventually "the wait is not reported" has_attribute node1 outage-db 'commits wait for a synchronous standby'
  release_primary node2
  wait $!
  eventually "the report remains" has_attribute node1 outage-db ''
  lead node1
  await_protection node1 node2
}

case_replaced-settings-do-not-leave-the-standby-eligible() {
  start_default_pair
  cut_replication
  reconfigure node1
  eventually "the reload has no effect" answers node1 'SHOW synchronous_standby_names' ''
  monitor_primary node1
  expect "the marks" "$(marks)" node2
  lead node1
  await_protection node1 node2
}

case_keeps-a-changed-connection-of-the-administrator() {
  start_default_pair
  sed -i "s|^primary_conninfo = '|&options=''-c\\\\\\\\ work_mem=5MB'' |" "$(data node2)/postgresql.conf"
  attempt node2
  eventually "the change has no effect" answers node2 "SELECT current_setting('primary_conninfo') LIKE 'options=%work_mem%'" t
  await_protection node1 node2
}

case_slow-shutdown-waits-for-a-standby-with-a-drawn-name() {
  local receiver
  start_default_pair
  receiver=$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')
  kill -STOP "$receiver"
  { sleep 6 && kill -CONT "$receiver"; } &
  switch_over node1 node2
  refute "the demotion has ended the sender" has_logged node1 'ended the replication client'
}

has_no_waiting_commit() { monitor_primary node1 && answers node1 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'" 0; }

case_primary-that-does-not-answer-learns-the-new-name-of-its-standby() {
  parameters=(replication=strict)
  start_pair
  await_protection node1 node2
  restart node2
  eventually "node2 does not stream" follows node2
  replace_program psql 'exit 2'
  refute "the commit does not wait" is_acknowledged node1 b
  eventually "the commit still waits" has_no_waiting_commit
}

are_standbys_confirmed() { attempt node2 && attempt node3 && monitor_primary node1 && [[ $(present_note) = *+* && -z $(marks) ]]; }

case_third-node-that-is-marked-and-ahead-is-promoted() {
  local receiver
  install -d -o postgres "$ROOT/node3"
  mkdir "$ROOT/node3/run" "$CLUSTER/node3"
  touch "$CLUSTER/node3/member"
  cp -a "$(data node2)" "$(data node3)"
  pgdata[node3]=$(data node3)
  configure node3
  parameters=(replication=synchronous continue_alone_after=3600)
  start_pair
  returns 0 node3 start
  eventually "the standbys are not confirmed" are_standbys_confirmed
  write_as_leader '' "$(present_note)" true node3
  echo -1000 >"$CLUSTER/node3/master-db"
  receiver=$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')
  kill -STOP "$receiver"
  insert node1 b
  lose_power node1
  kill -TERM "$receiver"
  kill -CONT "$receiver"
  : >"$CLUSTER/promoted"
  attempt node3
  expect "the marks before node2 has compared" "$(marks)" node3
  attempt node2
  attempt node3
  expect "the marks" "$(marks)" ''
  notified='node2 node3' announce node3 active_uname='node2 node3'
  returns 0 node3 promote
  require "node3 has lost a commit" has_rows node3 'a b'
}

case_mistyped-mode-changes-nothing() {
  start_default_pair
  parameters=(replication=stirct)
  returns 0 node1 reload
  monitor_primary node1
  await_protection node1 node2
  examination_says 2 node1 'replication is .stirct.'
}
