# The cases of `run` about replicas outside the cluster, and about the evidence that a sender serves a node.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

ANY_NODE="synchronous_standby_names = 'ANY 1 (node1, node2, node3)'"

# start_replica NAME: clones node2, and lets the clone follow node1 under that name. It is no node of the cluster.
start_replica() {
  install -d -o postgres "$ROOT/node3"
  owner "$BIN/pg_basebackup" -h "$ROOT/node1" -D "$(data node3)" -c fast -N
  pgdata[node3]=$(data node3)
  configure node3
  set_option node3 "primary_conninfo = 'host=$ROOT/node1 user=replicator application_name=$1'"
  owner touch "$(data node3)/standby.signal"
  server node3 start
  eventually "the replica does not stream" check node3 streaming
}

stop_stream() {
  rm "$ROOT/address"
  kill "$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')"
  eventually "node2 still streams" answers node1 'SELECT count(*) FROM pg_stat_replication' "$1"
}

expect_scores() {
  monitor_primary node1
  expect "the scores" "$(scores)" "$1"
}

case_twin-does-not-stand-in-for-the-standby() {
  set_options "$ANY_NODE"
  start_monitored_pair
  start_replica node2
  expect_scores '1001 -1000'
  examination_says 1 node1 'several replicas have the name node2'
  require "a sender was disconnected" answers node1 'SELECT count(*) FROM pg_stat_replication' 2
  attempt node2
  stop_stream 1
  insert node1 b
  expect_scores '1001 -1000'
  expect_scores '1001 -1000'
  lose_power node1
  takeover_returns 1
}

case_twin-that-comes-after-the-standby-has-gone-is-not-trusted() {
  set_options "$ANY_NODE"
  start_monitored_pair
  stop_stream 0
  start_replica node2
  expect_scores '1001 -1000'
  attempt node2
  expect_scores '1001 -1000'
  lose_power node2
  expect_scores '1001 -1000'
}

case_standby-is-trusted-again-when-it-has-what-a-stranger-acknowledged() {
  local receiver
  set_options "$ANY_NODE"
  start_monitored_pair
  start_replica node3
  expect_scores '1001 -1000'
  touch -d '-1 minute' "$(state_file node1 strangers)"
  examination_says 1 node1 'client .node3. at local can acknowledge commits'
  receiver=$(sql node2 'SELECT pid FROM pg_stat_wal_receiver')
  kill -STOP "$receiver"
  insert node1 b
  server node3 stop
  eventually "the replica still streams" answers node1 'SELECT count(*) FROM pg_stat_replication' 1
  expect_scores '1001 -1000'
  kill -CONT "$receiver"
  settle node1 node2
  expect_no_problem node1
}

case_replica-that-cannot-acknowledge-does-no-harm() {
  make_synchronous
  start_monitored_pair
  start_replica reports
  expect_scores '1001 1000'
  expect_no_problem node1
}

case_standby-that-saw-the-primary-continue-with-a-leader-is-not-promoted() {
  start_monitored_pair
  sql node1 'ALTER USER replicator NOREPLICATION'
  eventually "node2 still streams" has_no_standby
  eventually "node2 does not notice the primary" has_lost_trust
  lose_power node1
  takeover_returns 1
}
