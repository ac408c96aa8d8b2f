# Two real PostgreSQL servers below $ROOT, which listen only on Unix sockets. `address` is a link to the primary's socket directory.
# node1 has its settings and a key in the data directory, as on RHEL, unless a case calls `use_debian_layout`.
# shellcheck shell=bash
export CLUSTER=$ROOT/cluster
declare -A pgdata
parameters=()

owner() { setpriv --reuid postgres --regid postgres --init-groups env -u HOME "$@"; }
data() { echo "$ROOT/$1/data"; }
sql() { owner "$BIN/psql" -XAtq -h "$ROOT/$1" -d postgres -c "$2"; }
check() { PATH=$BIN:$PATH "$OCF/lib/drover/pgsql-check" "$2" --datadir "$(data "$1")"; }
attribute() { cat "$CLUSTER/$1/$2" 2>/dev/null || true; }
checksum() { find "$(data "$1")" -type f ! -name postmaster.pid -print0 | sort -z | xargs -0 cat | cksum; }

fail() {
  echo "FAILED: $*"
  tail -n 12 "$ROOT"/node?/{agent,server}.log "$ROOT"/node?/run/*/log 2>/dev/null || true
  exit 1
}
expect() { [ "$2" = "$3" ] || fail "$1: found \`$2\`, expected \`$3\`"; }
require() { "${@:2}" || fail "$1"; }
refute() { ! "${@:2}" || fail "$1"; }

# eventually WHAT COMMAND…
eventually() {
  local end=$((SECONDS + ${CASE_PATIENCE:-300}))
  until "${@:2}"; do
    ((SECONDS < end)) || fail "$1"
    sleep 0.1
  done
}

# agent NODE ACTION [VARIABLE=VALUE…]: calls the shipped agent as the cluster does.
agent() {
  env -i CLUSTER="$CLUSTER" PATH="$TOOLS:/usr/sbin:/usr/bin" HA_SBIN_DIR="$TOOLS" HA_RSCTMP="$ROOT/$1/run" HA_debug=0 \
    OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=db OCF_RESOURCE_TYPE=pgsql-rejoin OCF_RA_VERSION_MAJOR=1 \
    OCF_RESKEY_crm_feature_set=3.16.2 OCF_RESKEY_CRM_meta_{on_node="$1",master_max=1,timeout=60000} \
    OCF_RESKEY_{bindir="$ROOT/bin",pgdata="${pgdata[$1]}",datadir="$(data "$1")",pghost="$ROOT/$1",max_silence=3600} \
    OCF_RESKEY_rejoin_source="host=$ROOT/address user=replicator" "${parameters[@]/#/OCF_RESKEY_}" "${@:3}" \
    timeout --foreground 120 "$OCF/resource.d/drover/pgsql-rejoin" "$2" >>"$ROOT/$1/agent.log" 2>&1 </dev/null
}
# returns CODE NODE ACTION…
returns() {
  local code=0
  agent "${@:2}" || code=$?
  expect "the exit code of $3 on $2" "$code" "$1"
}
monitor() { agent "$1" monitor OCF_RESKEY_CRM_meta_interval=1000; }
has_logged() { grep -qs -- "$2" "$ROOT/$1/agent.log" "$ROOT/$1"/run/*/log; }
is_idle() { ! grep -qsxz work "/proc/$(cat "$ROOT/$1"/run/*/worker 2>/dev/null)/cmdline"; }

# Runs one monitor, which must succeed, and waits for the work that it starts.
attempt() {
  require "the monitor on $1 has failed" monitor "$1"
  eventually "the worker does not end" is_idle "$1"
}

# replace_program NAME SCRIPT: the agent runs that script instead. It finds the real program in $real.
replace_program() {
  rm "$ROOT/bin/$1"
  printf '%s\n' '#!/bin/bash' "real=$BIN/$1" "$2" | install /dev/stdin "$ROOT/bin/$1"
}
restore_program() { ln -sf "$BIN/$1" "$ROOT/bin/$1"; }

# In a slow case, autovacuum would add commits to those that the case counts.
configure() {
  printf '%s\n' "listen_addresses = ''" "unix_socket_directories = '$ROOT/$1'" fsync=off shared_buffers=1MB dynamic_shared_memory_type=mmap \
    wal_log_hints=on wal_keep_size=64MB min_wal_size=2MB wal_retrieve_retry_interval=50ms logging_collector=on autovacuum=off \
    "log_directory = '$ROOT/$1'" "log_filename = 'server.log'" \
    "primary_conninfo = 'host=$ROOT/address user=replicator application_name=$1'" | owner tee "$(data "$1")/postgresql.conf" >/dev/null
  echo "key of $1" | owner tee "$(data "$1")/server.key" >/dev/null
}
set_option() { echo "$2" >>"${pgdata[$1]}/postgresql.conf"; }
make_synchronous() {
  set_option node1 synchronous_standby_names=node2
  set_option node2 synchronous_standby_names=node1
}
server() { owner "$BIN/pg_ctl" -s -D "${pgdata[$1]}" "${@:2}" >>"$ROOT/$1/agent.log" 2>&1 || fail "pg_ctl $2 on $1"; }

# set_up NODE ARGUMENT…
set_up() {
  "$OCF/lib/drover/pgsql-setup" --address "$ROOT/address" --node "$1" --bindir "$BIN" --pgdata "${pgdata[$1]}" --pghost "$ROOT/$1" \
    --passfile "$ROOT/$1/passfile" "${@:2}" <<<"it's a:\\secret"
}

CANNOT_MOUNT=77
disks=()
# move_to_disk DIRECTORY: makes it the mount point of a file system of its own.
move_to_disk() {
  [ -n "${HAS_OWN_MOUNTS-}" ] || exit "$CANNOT_MOUNT"
  mv "$1" "$ROOT/moving"
  mkdir "$1"
  mount -t tmpfs -o size=64m disk "$1"
  disks=("$1" "${disks[@]}")
  cp -aT "$ROOT/moving" "$1"
  rm -r "$ROOT/moving"
}
unmount_disks() { ((${#disks[@]} == 0)) || umount --lazy "${disks[@]}"; }

use_debian_layout() {
  pgdata[node1]=$ROOT/node1/etc
  owner mkdir "${pgdata[node1]}"
  mv "$(data node1)"/*.conf "${pgdata[node1]}"
  set_option node1 "data_directory = '$(data node1)'"
}

# Creates the data of both servers. Neither runs.
create_pair() {
  local node
  mkdir -p "$CLUSTER"/node{1,2} "$ROOT/bin"
  ln -s "$BIN"/* "$ROOT/bin"
  for node in node1 node2; do
    install -d -o postgres "$ROOT/$node"
    mkdir "$ROOT/$node/run"
    cp -a "$TEMPLATE" "$(data $node)"
    pgdata[$node]=$(data $node)
    configure $node
  done
  owner touch "$(data node2)/standby.signal"
}

# lead NODE: the cluster has promoted that node, and has moved the address there.
lead() {
  echo "$1" >"$CLUSTER/promoted"
  ln -sfn "$1" "$ROOT/address"
}

has_rows() { [ "$(sql "$1" "SELECT string_agg(name, ' ' ORDER BY name) FROM rows" 2>/dev/null)" = "$2" ]; }
insert() { sql "$1" "INSERT INTO rows VALUES ('$2')"; }

start_pair() {
  lead node1
  server node1 start &
  server node2 start
  wait $!
  insert node1 a
  eventually "node2 does not replicate" has_rows node2 a
}

# Ends all processes that work in the node's directory, and forgets what a reboot forgets.
lose_power() {
  local processes job group
  for job in worker:work announcer:announce watcher:watch_commits confirmer:confirm_waiting archiver:archive; do
    group=$(cat "$ROOT/$1"/run/*/"${job%:*}" 2>/dev/null) && grep -qsxz "${job#*:}" "/proc/$group/cmdline" && { kill -KILL -- "-$group" || true; }
  done
  while processes=$(find /proc/[0-9]*/cwd -maxdepth 0 -lname "$ROOT/$1/*" 2>/dev/null | cut -d/ -f3) || true; [ -n "$processes" ]; do
    # shellcheck disable=SC2086 # one word for each process
    kill -KILL $processes 2>/dev/null || true
  done
  rm -rf "$ROOT/$1"/run/* "$ROOT/$1"/.s.PGSQL.* "$CLUSTER/$1"/{db-rejoin,db-stream,db-run,db-data,outage-db,progress-db,lsn_location-db}
}

has_no_standby() { [ -z "$(sql node1 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication')" ] && ! check node2 streaming 2>/dev/null; }
cut_replication() {
  rm "$ROOT/address"
  eventually "node2 still streams" has_no_standby
}

# node1 commits `lost` alone and crashes. node2 is left as a standby, and nothing is promoted.
crash_with_unreplicated_commit() {
  start_pair
  cut_replication
  insert node1 lost
  lose_power node1
  : >"$CLUSTER/promoted"
}

promote_node2() {
  sql node2 'SELECT pg_promote()' >/dev/null
  lead node2
  echo -1000 >"$CLUSTER/node1/master-db"
  insert node2 b
}

fail_over() {
  crash_with_unreplicated_commit
  promote_node2
}

expect_rejoin() {
  eventually "node1 does not rejoin" follows node1
  eventually "node1 does not have the rows of node2" has_rows node1 'a b'
  expect "the key of node1" "$(<"$(data node1)/server.key")" 'key of node1'
  require "node1 has lost its settings" grep -q application_name=node1 "${pgdata[node1]}/postgresql.conf"
}

has_failed() { eventually "the worker does not end" is_idle node1 && ! monitor node1; }

# expect_refusal TEXT: the monitor fails, the stop succeeds, and the next start fails with that reason.
expect_refusal() {
  eventually "the rejoin is not given up" has_failed
  returns 0 node1 stop
  begin_new_log node1
  returns 1 node1 start
  require "the start does not say \`$1\`" has_logged node1 "ocf-exit-reason:.*$1"
  returns 7 node1 monitor
}

set_aside() { echo "$(attribute node1 db-set-aside)/$1"; }

# The path of a file in which the agent notes the state of the running instance.
state_file() { echo "$ROOT/$1/run/pgsql-rejoin-db/$2"; }

scores() { echo "$(attribute node1 master-db) $(attribute node2 master-db)"; }
monitor_primary() { returns 8 "$1" monitor OCF_RESKEY_CRM_meta_{interval=1000,role=Promoted} "${@:2}"; }
answers() { [ "$(sql "$1" "$2" 2>/dev/null)" = "$3" ]; }

# follows NODE: monitors the standby, and succeeds if it streams.
follows() {
  attempt "$1"
  [ -z "$(attribute "$1" db-rejoin)" ] && check "$1" streaming 2>/dev/null
}
is_scored() { monitor_primary "$1" && [ "$(attribute "$2" master-db)" = 1000 ]; }

follows_and_is_scored() { is_scored "$1" "$2" || ! attempt "$2"; }

# settle PRIMARY STANDBY
settle() {
  eventually "$2 does not follow $1" follows "$2"
  eventually "$2 gets no score" follows_and_is_scored "$1" "$2"
  # The stream may have begun after the last monitor.
  attempt "$2"
}
start_monitored_pair() {
  start_pair
  settle node1 node2
}

# The cluster promotes no instance during a slow start.
has_started() { [ "$(attribute "$1" db-rejoin)" != starting ] || ! attempt "$1"; }

# promotion_returns CODE NODE: announces and tries a promotion while both instances run.
promotion_returns() {
  eventually "$2 does not complete its start" has_started "$2"
  announce "$2" active_uname='node1 node2'
  returns "$1" "$2" promote
  (($1 != 0)) || lead "$2"
}

# takeover_returns CODE: the same for node2, after node1 was fenced.
takeover_returns() {
  eventually "node2 does not complete its start" has_started node2
  : >"$CLUSTER/promoted"
  notified=node2 announce node2 active_uname='node1 node2' stop_uname=node1
  returns "$1" node2 promote
  (($1 != 0)) || lead node2
}

# switch_over FROM TO
switch_over() {
  returns 0 "$1" demote OCF_RESKEY_CRM_meta_notify_promote_uname="$2"
  promotion_returns 0 "$2"
  returns 0 "$1" notify OCF_RESKEY_CRM_meta_notify_{type=post,operation=promote}
  settle "$2" "$1"
}

restart() {
  returns 0 "$1" stop
  returns 0 "$1" start
}

# What `drover resource restart` does while node1 is the primary.
restart_pair() {
  returns 0 node1 demote OCF_RESKEY_CRM_meta_notify_stop_uname='node1 node2'
  : >"$CLUSTER/promoted"
  restart node1
  restart node2
  promotion_returns 0 node1
  settle node1 node2
}

# The logging collector of a server that `server` has started keeps the old file open, and writes to it at each reload.
begin_new_log() { rm -f "$ROOT/$1/agent.log"; }

# examination_says CODE NODE TEXT: an examination leaves out what a busy server does not answer in time.
examination_says() { eventually "the examination of $2 does not exit with $1 and say \`$3\`" is_examined_as "$@"; }
is_examined_as() {
  local code=0
  begin_new_log "$2"
  agent "$2" validate-all || code=$?
  ((code == $1)) && has_logged "$2" "$3"
}
# The notices about the mode of an existing database have cases of their own.
findings() { grep -v '^drover-notice:.*resource update db replication=' "$ROOT/$1/agent.log" || true; }
expect_no_problem() {
  begin_new_log "$1"
  returns 0 "$1" validate-all
  expect "the examination of $1" "$(findings "$1")" ''
}
