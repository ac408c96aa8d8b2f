# The cases of `run` in which data is older than the record, or the record is void.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

take_snapshot() { owner "$BIN/pg_basebackup" -h "$ROOT/$1" -D "$ROOT/$1/snapshot" -c fast -N; }
restore_snapshot() {
  rm -r "$(data "$1")"
  mv "$ROOT/$1/snapshot" "$(data "$1")"
}

disable_pair() {
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname='node1 node2'
  : >"$CLUSTER/promoted"
  rm "$ROOT/address"
  returns 0 node1 stop
  returns 0 node2 stop
}

lose_both() {
  lose_power node1
  lose_power node2
  : >"$CLUSTER/promoted"
}

# Runs the monitors of both instances, and succeeds if the node may be promoted.
is_promotable() {
  local node
  for node in node1 node2; do
    [ ! -e "$(state_file $node phase)" ] || touch -d '-3 seconds' "$(state_file $node phase)"
    attempt $node
  done
  [ ! -e "$CLUSTER/$1/ineligible-db" ] && (($(attribute "$1" master-db) + 0 > 0))
}

case_standby-with-older-data-is-promoted-only-when-that-is-accepted() {
  start_default_pair
  take_snapshot node2
  insert node1 b
  disable_pair
  lose_power node1
  restore_snapshot node2
  returns 0 node2 start
  takeover_returns 1
  require "the refusal names no command" has_logged node2 'lacks what the last primary had.*drover resource accept-data db node2'
  attempt node2
  expect "the score" "$(attribute node2 master-db)" -1000
  accept_data node2 node1
  attempt node2
  expect "the score" "$(attribute node2 master-db)" 1000
  takeover_returns 0
  eventually "node2 does not continue alone" has_left node2
}

case_standby-with-the-final-position-is-promoted-after-a-reboot() {
  start_default_pair
  insert node1 b
  disable_pair
  lose_both
  returns 0 node2 start
  takeover_returns 0
  require "node2 has lost a commit" has_rows node2 'a b'
}

case_restarted-standby-is-not-promoted-before-it-is-confirmed() {
  start_default_pair
  take_snapshot node2
  insert node1 b
  lose_power node1
  server node2 stop
  restore_snapshot node2
  server node2 start
  takeover_returns 1
  require "the refusal does not name the restart" has_logged node2 'has not confirmed this standby'
}

case_marked-standby-with-all-wal-lifts-its-own-mark() {
  start_default_pair
  write_as_leader '' "$(present_note)" true node2
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname=node1
  returns 0 node1 stop
  lose_power node1
  : >"$CLUSTER/promoted"
  attempt node2
  expect "the marks" "$(marks)" ''
  takeover_returns 0
}

case_marked-standby-that-lacks-wal-keeps-its-mark() {
  start_default_pair
  cut_replication
  eventually "node1 does not continue alone" has_left node1
  insert node1 b
  returns 0 node1 demote
  : >"$CLUSTER/promoted"
  require "node1 cannot be promoted" is_promotable node1
  refute "node2 can be promoted" is_promotable node2
}

case_final-position-does-not-count-after-a-maintenance() {
  start_default_pair
  disable_pair
  write_as_leader resumed- "$(present_note)" unmanaged node1 node2
  returns 0 node2 start
  attempt node2
  expect "the marks without the last primary" "$(marks)" 'node1 node2'
  returns 0 node1 start
  eventually "node1 stays marked" is_promotable node1
  promotion_returns 0 node1
  await_protection node1 node2
}

case_restored-primary-needs-an-operator() {
  start_default_pair
  take_snapshot node1
  insert node1 b
  sql node1 'SELECT pg_switch_wal()' >/dev/null
  disable_pair
  restore_snapshot node1
  server node1 start
  lead node1
  returns 1 node1 monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted}
  require "the failure names no command" has_logged node1 'lacks what the last primary had.*accept-data db node1'
  returns 0 node1 demote
  : >"$CLUSTER/promoted"
  notified=node1 announce node1 active_uname=node1
  returns 1 node1 promote
  accept_data node1 node2
  restart node1
  notified=node1 announce node1 active_uname=node1
  returns 0 node1 promote
  lead node1
  eventually "node1 does not continue alone" has_left node1
}

case_another-database-is-not-promoted() {
  start_default_pair
  disable_pair
  rm -r "$(data node1)"
  owner "$BIN/initdb" -N -A trust --no-locale --wal-segsize 1 "$(data node1)" >/dev/null
  configure node1
  returns 0 node1 start
  notified=node1 announce node1 active_uname=node1
  returns 1 node1 promote
  require "the refusal does not name the cause" has_logged node1 'another database'
}

# interrupt_promotion SCRIPT: node1 is lost with a commit that waits, and node2 when the script has run in place of `pg_ctl promote`.
interrupt_promotion() {
  start_default_pair
  insert node1 b
  cut_replication
  refute "the commit does not wait" is_acknowledged node1 waiting
  lose_power node1
  replace_program pg_ctl "[ \"\$1\" = promote ] || exec \$real \"\$@\"; $1; exit 1"
  takeover_returns 1
  lose_power node2
  restore_program pg_ctl
  returns 0 node1 start
  returns 0 node2 start
  promotion_returns 0 node2
  require "node2 has lost a commit" has_rows node2 'a b'
  await_protection node2 node1
}
case_promotion-that-is-interrupted-before-the-new-timeline-is-repeated() { interrupt_promotion true; }
# shellcheck disable=SC2016 # the script expands it
case_promotion-that-is-interrupted-after-the-new-timeline-is-repeated() { interrupt_promotion '$real "$@" -w'; }

restore_into_new_cluster() {
  lose_both
  rm -f "$CLUSTER"/node?/master-db
  write_as_leader '' void void node1 node2
}

case_void-record-lets-the-later-timeline-win-against-more-wal() {
  start_default_pair
  cut_replication
  sql node1 'SET synchronous_commit = local; CREATE TABLE filler AS SELECT generate_series(1, 10000)'
  lose_power node1
  takeover_returns 0
  eventually "node2 does not continue alone" has_left node2
  insert node2 b
  restore_into_new_cluster
  returns 0 node1 start
  touch -d '-3 seconds' "$(state_file node1 phase)"
  attempt node1
  expect "the marks while a server is missing" "$(marks)" 'node1 node2'
  returns 0 node2 start
  eventually "node2 stays marked" is_promotable node2
  refute "node1 can be promoted" is_promotable node1
  promotion_returns 0 node2
  await_protection node2 node1
  eventually "node1 lacks a commit" has_rows node1 'a b'
}

case_void-record-lets-the-primary-win-that-was-alone() {
  start_default_pair
  cut_replication
  eventually "node1 does not continue alone" has_left node1
  insert node1 b
  restore_into_new_cluster
  returns 0 node2 start
  returns 0 node1 start
  eventually "node1 stays marked" is_promotable node1
  refute "node2 can be promoted" is_promotable node2
  promotion_returns 0 node1
  require "node1 has lost a commit" has_rows node1 'a b'
}

case_standby-takes-over-if-both-lose-power-and-the-primary-loses-wal() {
  lose_wal
  lose_both
  returns 0 node1 start
  returns 0 node2 start
  promotion_returns 1 node1
  restart node1
  promotion_returns 0 node2
  require "node2 has lost a commit" has_rows node2 'a b'
}

# promote_alone NODE
promote_alone() {
  returns 0 "$1" start
  notified=$1 announce "$1" active_uname="$1"
  returns 0 "$1" promote
  lead "$1"
}

case_data-that-was-given-up-is-not-promoted-although-it-is-longer() {
  start_default_pair
  disable_pair
  cp -a "$(data node1)" "$ROOT/node1/snapshot"
  promote_alone node1
  returns 0 node2 start
  await_protection node1 node2
  sql node1 'CREATE TABLE filler AS SELECT generate_series(1, 10000)'
  disable_pair
  restore_snapshot node1
  accept_data node1 node2
  promote_alone node1
  eventually "node1 does not continue alone" has_left node1
  insert node1 b
  disable_pair
  returns 0 node1 start
  returns 0 node2 start
  refute "node2 can be promoted" is_promotable node2
  promotion_returns 0 node1
  require "node1 has lost a commit" has_rows node1 'a b'
}
