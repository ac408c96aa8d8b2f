# The cases of `run`. Each begins with the data of a new pair.
# shellcheck shell=bash

case_rewinds-after-a-checkpoint-and-keeps-wal-and-own-files() {
  fail_over
  echo 'only on node2' | owner tee "$(data node2)/other.key" >/dev/null
  # The checkpoint after a promotion is spread over time. This stands for one that has not completed.
  replace_program psql '[[ $* != *CHECKPOINT* ]] || touch '"$ROOT/node1/checkpoint"'
    [[ $* != *pg_control_checkpoint* || -e '"$ROOT/node1/checkpoint"' ]] || { echo f; exit; }; exec $real "$@"'
  replace_program pg_rewind '[ -e '"$ROOT/node1/checkpoint"' ] && exec $real "$@"'
  returns 7 node1 monitor
  returns 0 node1 start
  expect "the score during the repair" "$(attribute node1 master-db)" -1000
  expect_rejoin
  require "the lost commit is not in the WAL that was set aside" grep -rq lost "$(set_aside wal)"
  require "the log does not name that directory" has_logged node1 "$(set_aside wal)"
  refute "a copy was taken instead of a rewind" test -e "$(set_aside data)"
  refute "node1 has a key of node2" test -e "$(data node1)/other.key"
}

case_recovers-with-settings-elsewhere-and-a-standby-signal() {
  use_debian_layout
  fail_over
  owner touch "$(data node1)/standby.signal"
  returns 0 node1 start
  expect_rejoin
  refute "a copy was taken instead of a rewind" test -e "$(set_aside data)"
}

case_keeps-all-commits-until-another-instance-is-promoted() {
  crash_with_unreplicated_commit
  returns 0 node1 start
  attempt node1
  require "node1 has lost a commit" grep -qw lost "$(data node1)/$(sql node2 "SELECT pg_relation_filepath('rows')")"
  refute "the recovered server accepts connections" sql node1 SELECT
  refute "a repair has begun" compgen -G "$(data node1).rejoin/timeline-*"
  promote_node2
  expect_rejoin
}

case_outdated-primary-gets-no-score-while-its-successor-is-away() {
  crash_with_unreplicated_commit
  echo -1000 >"$CLUSTER/node1/master-db"
  returns 0 node1 start
  expect "the score" "$(attribute node1 master-db)" -1000
}

case_primary-stays-healthy-without-a-leader() {
  start_pair
  touch "$CLUSTER/leaderless"
  returns 8 node1 monitor OCF_RESKEY_CRM_meta_{interval=1000,timeout=6000}
}

case_promotes-the-crashed-primary-with-all-its-commits() {
  local node notification=(OCF_RESKEY_CRM_meta_notify_{type=pre,operation=promote,promote_uname=node1,promote_resource=db:0})
  notification+=(OCF_RESKEY_CRM_meta_notify_{active,slave}_{uname='node1 node2',resource='db:0 db:1'})
  crash_with_unreplicated_commit
  returns 9 node1 monitor OCF_RESKEY_CRM_meta_interval=1000
  returns 0 node1 demote
  for node in node1 node2; do returns 0 $node notify "${notification[@]}"; done
  require "node2 has published no position" grep -qx '1#[1-9][0-9]*' "$CLUSTER/node2/lsn_location-db"
  returns 0 node1 promote
  require "node1 has lost a commit" has_rows node1 'a lost'
  expect "the scores" "$(attribute node1 master-db) $(attribute node2 master-db)" '1001 -1000'
}

# announce TARGET VARIABLE=VALUE…: sends the notification before a promotion to the nodes in `notified`.
announce() {
  local node variables=(type=pre operation=promote "promote_uname=$1" promote_resource=db:0 "${@:2}")
  for node in ${notified:-node1 node2}; do returns 0 "$node" notify "${variables[@]/#/OCF_RESKEY_CRM_meta_notify_}"; done
}
BOTH_ACTIVE=(active_{uname='node1 node2',resource='db:0 db:1'} {master,demote}_{uname=node1,resource=db:0} slave_{uname=node2,resource=db:1})

case_promotes-the-recovered-primary-and-keeps-the-scores() {
  crash_with_unreplicated_commit
  echo 1001 >"$CLUSTER/node1/master-db"
  echo 1000 >"$CLUSTER/node2/master-db"
  returns 0 node1 demote
  announce node1 "${BOTH_ACTIVE[@]}"
  returns 0 node1 promote
  insert node1 b
  require "node1 has lost a commit" has_rows node1 'a b lost'
  expect "the score of node2" "$(attribute node2 master-db)" 1000
}

case_promotes-the-only-instance-and-outdates-the-lost-one() {
  crash_with_unreplicated_commit
  notified=node2 announce node2 "${BOTH_ACTIVE[@]}" stop_{uname=node1,resource=db:0}
  returns 0 node2 promote
  insert node2 b
  expect "the scores" "$(attribute node1 master-db) $(attribute node2 master-db)" '-1000 1001'
}

case_switches-over-only-to-a-standby-with-all-wal() {
  start_monitored_pair
  cut_replication
  insert node1 b
  returns 0 node1 demote
  returns 0 node1 demote
  announce node2 "${BOTH_ACTIVE[@]}"
  returns 1 node2 promote
  require "the refusal does not name node1" has_logged node2 'ocf-exit-reason:.*node1 has more WAL'
  expect "the role of node2" "$(sql node2 'SELECT pg_is_in_recovery()')" t
  lead node1
  eventually "node2 does not catch up" has_replayed node2 "$(sql node1 'SELECT pg_last_wal_replay_lsn()')"
  announce node2 "${BOTH_ACTIVE[@]}"
  returns 0 node2 promote
  insert node2 c
  require "node2 has lost a commit" has_rows node2 'a b c'
}
has_replayed() { [ "$(sql "$1" "SELECT pg_last_wal_replay_lsn() >= '$2'")" = t ]; }

case_compares-again-after-a-refused-promotion() {
  start_pair
  cut_replication
  insert node1 b
  returns 0 node1 demote
  announce node2 "${BOTH_ACTIVE[@]}"
  returns 1 node2 promote
  returns 0 node2 demote
  announce node2 active_{uname='node1 node2',resource='db:0 db:1'} {master,demote}_{uname=node2,resource=db:1} slave_{uname=node1,resource=db:0}
  returns 1 node2 promote
  expect "the role of node2" "$(sql node2 'SELECT pg_is_in_recovery()')" t
}

case_waits-for-the-slow-start-of-a-former-primary() {
  start_pair
  # The server is not ready when pg_ctl gives up waiting.
  replace_program pg_ctl '[[ $1 = start ]] || exec $real "$@"
    $real "$@" && sed -i "8s/ready   /starting/" '"$(data node1)"'/postmaster.pid
    (sleep 2 && sed -i "8s/starting/ready   /" '"$(data node1)"'/postmaster.pid) >/dev/null 2>&1 &
    exit 1'
  returns 0 node1 demote
  expect "the attribute that bans the promotion" "$(attribute node1 db-rejoin)" ''
}

case_copies-if-both-were-promoted-to-the-same-timeline() {
  start_pair
  returns 0 node1 demote
  eventually "node2 does not catch up" has_replayed node2 "$(sql node1 'SELECT pg_last_wal_replay_lsn()')"
  cut_replication
  sql node1 'SELECT pg_promote()' >/dev/null
  insert node1 lost
  lose_power node1
  promote_node2
  returns 0 node1 start
  expect_rejoin
  require "the old directory was not kept" test -e "$(set_aside data)"
}

case_primary-lowers-the-score-of-a-lost-node() {
  lead node1
  server node1 start
  echo 1000 >"$CLUSTER/node2/master-db"
  touch "$CLUSTER/node2/lost"
  returns 8 node1 monitor OCF_RESKEY_CRM_meta_{interval=1000,timeout=600000}
  expect "the score of node2" "$(attribute node2 master-db)" -1000
}

case_copies-only-from-the-promoted-instance() {
  local before
  parameters=(rejoin_stall_timeout=1)
  fail_over
  before=$(checksum node1)
  echo node3 >"$CLUSTER/promoted"
  returns 0 node1 start
  expect_refusal 'is not the primary on node3'
  expect "the data" "$(checksum node1)" "$before"
}

case_copies-only-from-the-same-system() {
  local before
  fail_over
  rm -r "$(data node1)"
  owner "$BIN/initdb" -N -A trust --no-locale "$(data node1)" >/dev/null
  configure node1
  before=$(checksum node1)
  returns 0 node1 start
  expect_refusal 'another database system'
  expect "the data" "$(checksum node1)" "$before"
}

case_keeps-the-whole-directory-beyond-the-divergence() {
  parameters=(rejoin_max_divergence=10)
  fail_over
  returns 0 node1 start
  expect_rejoin
  require "the former data lacks the lost commit" grep -rqw lost "$(set_aside data)/base/5/$(sql node2 "SELECT pg_relation_filenode('rows')")"
}

case_fails-unless-the-standby-streams() {
  parameters=(rejoin_stall_timeout=2)
  fail_over
  set_option node1 "primary_conninfo = 'host=$ROOT/nowhere application_name=node1'"
  returns 0 node1 start
  attempt node1
  require "there was no rewind" test -e "$(set_aside wal)"
  attempt node1
  expect "the state" "$(attribute node1 db-rejoin)" rejoining
  returns 1 node1 promote
  # Whether the standby gets consistent without a stream depends on the WAL that the primary had written out.
  expect_refusal '\(does not stream\|does not get past\)'
}

case_never-starts-the-data-of-an-interrupted-rewind() {
  fail_over
  replace_program pg_rewind '$real "$@"; [[ $* = *--dry-run* ]] || { : >"$3/global/pg_control"; touch "$3/damaged"; sleep 60; }'
  returns 0 node1 start
  require "the monitor has failed" monitor node1
  eventually "the rewind does not begin" test -e "$(data node1)/damaged"
  lose_power node1
  : >"$CLUSTER/promoted"
  returns 7 node1 monitor
  returns 0 node1 start
  attempt node1
  refute "the damaged data was started" test -e "$(data node1)/postmaster.pid"
  returns 1 node1 promote
  lead node2
  expect_rejoin
  require "the damaged data was not kept" test -e "$(set_aside data)/damaged"
  require "the lost commit is not in the WAL that was set aside" grep -rq lost "$(set_aside wal)"
}

case_completes-an-interrupted-exchange-of-directories() {
  parameters=(rejoin_max_divergence=0)
  fail_over
  printf '%s\n' '#!/bin/bash' '[[ $2 != */copy ]] || exec sleep 60' 'exec /usr/bin/mv "$@"' | install /dev/stdin "$ROOT/bin/mv"
  returns 0 node1 start
  agent node1 monitor OCF_RESKEY_CRM_meta_interval=1000 PATH="$ROOT/bin:$TOOLS:/usr/sbin:/usr/bin"
  eventually "the old directory is not moved" test ! -e "$(data node1)"
  lose_power node1
  returns 7 node1 monitor
  returns 0 node1 start
  expect_rejoin
}

# node1 is a standby that needs WAL which node2 has removed.
fall_behind() {
  start_pair
  server node1 stop
  set_option node2 wal_keep_size=0
  server node2 reload
  promote_node2
  for _ in 1 2 3 4; do sql node2 'CREATE TABLE filler (); DROP TABLE filler; SELECT pg_switch_wal(); CHECKPOINT' >/dev/null; done
  returns 0 node1 start
}

case_takes-a-fresh-copy-if-wal-is-missing() {
  fall_behind
  expect_rejoin
  require "the former data was not kept" test -e "$(set_aside data)/PG_VERSION"
}

case_deletes-nothing-without-room-for-a-copy() {
  fall_behind
  replace_program psql '[[ $* != *pg_database_size* ]] || { echo 999999999; exit; }; exec $real "$@"'
  expect_refusal 'needs 999999999 MB.*nothing was deleted'
  server node1 start
  require "node1 has lost its data" has_rows node1 a
}

case_long-repair-fails-no-operation() {
  parameters=(rejoin_stall_timeout=1 rejoin_max_divergence=0 CRM_meta_timeout=1000)
  fail_over
  replace_program pg_basebackup "touch $ROOT/node1/copying; exec \$real --max-rate 32k \"\$@\""
  returns 0 node1 start
  require "the monitor has failed" monitor node1
  eventually "the copy does not begin" test -e "$ROOT/node1/copying"
  sleep 2
  require "the monitor has failed during the copy" monitor node1
  returns 0 node1 stop
  refute "the copy continues after the stop" pgrep -f "pg_basebackup.*$ROOT"
  restore_program pg_basebackup
  parameters=(rejoin_max_divergence=0)
  returns 0 node1 start
  expect_rejoin
}

case_crash-recovery-fails-only-if-it-stalls() {
  parameters=(rejoin_stall_timeout=1)
  crash_with_unreplicated_commit
  # Keeps the real recovery suspended.
  replace_program postgres '[ "$1" = --single ] || exec $real "$@"; exec $real "$@" < <(cd '"$(data node1)"' && sleep 600)'
  returns 1 node1 start
  require "the start does not name the stall" has_logged node1 'has not advanced'
  returns 0 node1 stop
  # Gives it work for longer than the limit.
  parameters=(rejoin_stall_timeout=10)
  replace_program postgres '[ "$1" = --single ] || exec $real "$@"; exec $real "$@" < <(for _ in {1..65}; do echo SELECT; sleep 0.2; done)'
  returns 0 node1 demote
  parameters=()
  promotion_returns 0 node1
  eventually "node1 has lost a commit" has_rows node1 'a lost'
}

case_shutdown-fails-only-if-it-stalls() {
  local checkpointer
  parameters=(rejoin_stall_timeout=10)
  lead node1
  server node1 start
  # The checkpointer wakes up regularly for longer than the limit, but the shutdown waits for another process.
  checkpointer=$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
  stall_shutdown "$checkpointer" 13 &
  eventually "no process is suspended" test -e "$ROOT/stalled"
  returns 0 node1 demote
  eventually "node1 is not promoted" sql node1 'SELECT pg_promote()'
  agent node1 monitor || true # ends the hold of a slow start
  checkpointer=$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
  kill -STOP "$checkpointer"
  parameters=(rejoin_stall_timeout=1)
  returns 1 node1 demote
  require "the demotion does not name the stall" has_logged node1 'the shutdown has not advanced'
}

# stall_shutdown CHECKPOINTER SECONDS
stall_shutdown() {
  local writer end=$((SECONDS + $2))
  writer=$(sql node1 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")
  kill -STOP "$writer"
  touch "$ROOT/stalled"
  while ((SECONDS < end)); do kill -HUP "$1" && sleep 0.3; done
  kill -CONT "$writer"
}

case_never-fills-a-missing-mount() {
  fail_over
  mv "$(data node1)" "$ROOT/node1/unmounted"
  for _ in missing empty; do
    returns 7 node1 monitor
    returns 0 node1 stop
    returns 1 node1 start
    require "the start does not name the mount" has_logged node1 'mount it'
    expect "the content of the mount point" "$(ls -A "$(data node1)" 2>/dev/null)" ''
    owner mkdir -p "$(data node1)"
  done
  # not even after an interrupted rewind
  owner mkdir -p "$(data node1).rejoin/earlier"
  owner ln -s earlier "$(data node1).rejoin/unfinished"
  returns 0 node1 start
  expect_refusal 'mount it'
  expect "the content of the mount point" "$(ls -A "$(data node1)")" ''
}

case_never-fills-a-missing-mount-of-the-wal() {
  local wal
  fail_over
  wal=$(data node1)/pg_wal
  mv "$wal" "$ROOT/node1/unmounted"
  owner mkdir -m 700 "$wal"
  returns 1 node1 start
  require "the start does not name the mount" has_logged node1 'mount it'
  expect "the content of the mount point" "$(ls -A "$wal")" ''
}

# add_tablespace DIRECTORY: creates one on node1 alone, with the table `spaced`.
add_tablespace() {
  lead node1
  server node1 start
  owner mkdir "$1"
  sql node1 "CREATE TABLESPACE space LOCATION '$1'" 2>/dev/null
  sql node1 'CREATE TABLE spaced TABLESPACE space AS SELECT 1'
}

case_never-fills-a-missing-tablespace() {
  local action
  add_tablespace "$ROOT/node1/space"
  lose_power node1
  : >"$CLUSTER/promoted"
  mv "$ROOT/node1/space" "$ROOT/node1/unmounted"
  owner mkdir -m 700 "$ROOT/node1/space"
  for action in start demote; do
    returns 1 node1 $action
    expect "the content of the mount point" "$(ls -A "$ROOT/node1/space")" ''
  done
  require "the start does not name the mount" has_logged node1 'tablespace .* is missing; mount it'
}

case_names-a-tablespace-that-is-newer-than-the-fork() {
  fail_over
  owner mkdir "$ROOT/node2/space"
  sql node2 "CREATE TABLESPACE space LOCATION '$ROOT/node2/space'"
  returns 0 node1 start
  expect_refusal 'the primary has a tablespace .* which this node does not know'
}

case_refuses-a-tablespace-or-wal-inside-the-data-directory() {
  parameters=(rejoin_own_directories='space wal')
  fail_over
  owner mkdir -p "$(data node1)/space/PG_$(<"$TEMPLATE/PG_VERSION")_0"
  owner ln -s "$(data node1)/space" "$(data node1)/pg_tblspc/99999"
  returns 0 node1 start
  expect_refusal 'pg_tblspc/99999 links into the data directory'
  rm "$(data node1)/pg_tblspc/99999"
  mv "$(data node1)/pg_wal" "$(data node1)/wal"
  owner ln -s wal "$(data node1)/pg_wal"
  returns 0 node1 start
  expect_refusal 'pg_wal links into the data directory'
}

# expect_directories_sorted PARAMETER…: the repair waits until it knows which directories have data.
expect_directories_sorted() {
  local node directory
  parameters=("$@")
  for node in node1 node2; do
    for directory in extension keys log; do
      owner mkdir "$(data $node)/$directory"
      echo $node | owner tee "$(data $node)/$directory/file" >/dev/null
    done
  done
  fail_over
  returns 0 node1 start
  expect_refusal 'extension is an unknown directory'
  parameters+=(rejoin_own_directories=keys rejoin_data_directories=extension)
  returns 0 node1 start
  expect_rejoin
  expect "the origins" "$(cat "$(data node1)"/{extension,keys,log}/file | paste -sd' ')" 'node2 node1 node1'
}
case_rewind-never-restores-the-data-of-an-extension() { expect_directories_sorted; }
case_copy-never-restores-the-data-of-an-extension() { expect_directories_sorted rejoin_max_divergence=0; }

has_received() { [ "$(sql node1 "SELECT pg_last_wal_receive_lsn() >= '$1'")" = t ]; }

case_sets-aside-the-wal-that-a-standby-has-not-replayed() {
  local file
  # node1 follows a third server, which goes on without node2.
  start_pair
  server node1 stop
  server node2 stop
  install -d -o postgres "$ROOT/node3"
  cp -a "$(data node1)" "$(data node3)"
  pgdata[node3]=$(data node3)
  configure node3
  lead node3
  server node3 start
  set_option node1 recovery_min_apply_delay=1h
  owner touch "$(data node1)/standby.signal"
  server node1 start
  eventually "node1 does not diverge" has_replayed node1 "$(sql node3 "CHECKPOINT; SELECT pg_current_wal_flush_lsn()")"
  insert node3 delayed
  for _ in 1 2 3; do sql node3 "SELECT pg_logical_emit_message(false, 'filler', ''), pg_switch_wal()" >/dev/null; done
  insert node3 received
  eventually "node1 does not receive the WAL" has_received "$(sql node3 'SELECT pg_current_wal_flush_lsn()')"
  lose_power node3
  server node1 stop
  sed -i /recovery_min_apply_delay/d "$(data node1)/postgresql.conf"
  file=$(data node1)/pg_wal/000000010000000000000F00
  owner cp "$(data node1)/pg_wal/$(ls "$(data node1)/pg_wal" | head -n 1)" "$file"
  server node2 start
  promote_node2
  owner env OCF_RESKEY_{bindir="$BIN",pgdata="$(data node1)",pghost="$ROOT/node1",rejoin_source="host=$ROOT/address user=replicator"} \
    "$OCF/lib/drover/pgsql-repair" repair node2
  require "the last commit is not in the WAL that was set aside" grep -rq received "$(data node1)".rejoin/*/wal
  refute "a recycled file was set aside" test -e "$(data node1)".rejoin/*/wal/"${file##*/}"
}

case_stop-spares-a-process-group-with-the-id-of-a-former-worker() {
  local foreign
  mkdir "$ROOT/node1/run/pgsql-rejoin-db"
  # The leader of the group exits, as when a daemon forks twice.
  foreign=$(cd "$ROOT/node1/data" && setsid -w bash -c 'echo $$ >"$0"; sleep 600 >/dev/null & echo $!' "$ROOT/node1/run/pgsql-rejoin-db/worker")
  returns 0 node1 stop
  require "the foreign process was killed" test -e "/proc/$foreign/cwd"
}

case_stop-ends-the-tools-of-a-killed-worker() {
  parameters=(rejoin_max_divergence=0)
  fail_over
  replace_program pg_basebackup "echo \$\$ >$ROOT/node1/copying; exec sleep 600"
  returns 0 node1 start
  require "the monitor has failed" monitor node1
  eventually "the copy does not begin" test -s "$ROOT/node1/copying"
  kill -KILL "$(cat "$ROOT"/node1/run/*/worker)"
  returns 0 node1 stop
  refute "the copy continues after the stop" test -e "/proc/$(<"$ROOT/node1/copying")/cwd"
}

case_stop-ends-what-a-killed-server-has-left() {
  local checkpointer
  start_pair
  checkpointer=$(sql node2 "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
  kill -STOP "$checkpointer"
  kill -KILL "$(head -n 1 "$(data node2)/postmaster.pid")"
  returns 1 node2 monitor
  returns 0 node2 stop
  refute "a process is left" test -e "/proc/$checkpointer/cwd"
  returns 7 node2 monitor
  returns 0 node2 start
  eventually "the crashed standby does not stream" check node2 streaming
}

has_lag() { (($(check node2 lag) > 0)); }
has_waiting_commit() { [ "$(check node1 waiting-commits)" = 1 ]; }

case_checks-show-lag-a-lost-stream-and-waiting-commits() {
  set_option node1 synchronous_standby_names=node2
  refute "a server that is down passes the check" check node1 streaming
  expect "waiting commits of a server that is down" "$(check node1 waiting-commits)" 0
  start_pair
  require "the primary fails the check" check node1 streaming
  require "the standby fails the check" check node2 streaming
  expect "lag and waiting commits of the primary" "$(check node1 lag) $(check node1 waiting-commits)" '0 0'
  sql node2 'SELECT pg_wal_replay_pause()'
  insert node1 b
  eventually "the lag is not shown" has_lag
  cut_replication
  refute "the standby passes without a stream" check node2 streaming
  insert node1 c 2>/dev/null &
  eventually "the waiting commit is not shown" has_waiting_commit
}

case_rejects-invalid-parameters() {
  local parameter
  for parameter in rejoin_source= 'rejoin_source=host=a password=hunter2' rejoin_max_divergence=1GB rejoin_stall_timeout=0 \
    maxlag=16MB max_silence=1min max_recovery_time=0 continue_alone_after=true replication=sync pgport=x CRM_meta_promoted_max=2; do
    parameters=("$parameter")
    returns 2 node1 start
    returns 7 node1 monitor
    returns 0 node1 stop
  done
  refute "the password is in the log" has_logged node1 hunter2
  returns 0 node1 meta-data
  require "the metadata lacks a parameter" has_logged node1 'name="rejoin_source"'
}
