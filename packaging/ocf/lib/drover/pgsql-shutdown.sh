# Brings a primary to a clean shutdown, for the agent pgsql-rejoin: by stopping it, or by recovering it after a crash.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The seconds for which a shutdown waits for replication clients other than the cluster's standbys.
CONSUMER_TIMEOUT=3
# The seconds for which it waits for the file that is being archived.
ARCHIVER_TIMEOUT=10

# Ends all processes of the server, as an immediate shutdown does. Those of a killed server can still commit.
end_server() {
  local processes signal=QUIT begin=$SECONDS id
  while processes=$(server_processes) && [[ -n $processes ]]; do
    ((SECONDS - begin < 5)) || signal=KILL
    # shellcheck disable=SC2086 # one word for each process
    kill "-$signal" $processes 2>/dev/null
    sleep 0.02
  done
  # After a reboot, another process may have the id of the server. That of a crash recovery has a minus sign.
  if { read -r id <"$datadir/postmaster.pid"; } 2>/dev/null && [[ -e /proc/${id#-} ]]; then rm -f "$datadir/postmaster.pid"; fi
}

# Prints a text that changes while a recovery or shutdown computes or waits for its disk. Other processes also wake up when idle.
read_activity() {
  local id
  for id in $(server_processes); do
    grep -qazE '^--single$|^postgres: .*\b(startup|checkpointer|archiver)\b' "/proc/$id/cmdline" &&
      grep -h ctxt_switches "/proc/$id/status" && cut -d ' ' -f 14,15 "/proc/$id/stat"
  done 2>/dev/null
}

# require_progress WORK: returns unless the server's work has stalled. Call it about once a second.
require_progress() {
  local latest
  latest=$1$(read_activity)
  show_life
  [[ $latest = "${activity-}" ]] || activity=$latest active_at=$SECONDS
  ((SECONDS - active_at <= stall_timeout)) || fail "$ERROR" "$1 has not advanced for $stall_timeout s; check the disk and PostgreSQL's log"
}

# Says what the cluster waits for. Succeeds if a demotion should leave the rest to a standby.
attend_recovery() {
  if [[ $action != demote ]] || ! has_complete_standby; then
    report_progress 'recovers from a crash; the cluster waits for that, because no standby is known to have every commit'
    return 1
  fi
  report_progress "recovers from a crash; if that takes more than $max_recovery_time s (max_recovery_time), the synchronous standby is promoted"
  (($1 >= max_recovery_time))
}

# The operation waits, so that no standby with fewer commits is promoted meanwhile. Fails if it has ended the recovery for one that
# has all. The instance keeps its score, so that it can still be promoted if the standby fails.
recover_primary() {
  local task begin=$SECONDS checked=$((SECONDS + 1)) attended=$((SECONDS - 2))
  create_repairs
  as_owner "$library/pgsql-repair" recover &
  task=$!
  while kill -0 "$task" 2>/dev/null; do
    sleep 0.02
    ((SECONDS > checked)) || continue
    checked=$SECONDS
    require_progress 'the crash recovery'
    ((SECONDS - attended >= 5)) || continue
    attended=$SECONDS
    if attend_recovery $((SECONDS - begin)); then
      log "ending the crash recovery, because a synchronous standby has every acknowledged commit"
      { kill_tree "$task" && wait "$task"; } 2>/dev/null
      end_server
      end_progress
      return 1
    fi
  done
  end_progress
  { wait "$task" && read_control; } || fail_with_cause "$ERROR" "the crash recovery has failed"
}

# end_consumers SENDERS: ends the WAL senders that do not serve a node. Each line has the id and the name of a standby's sender.
end_consumers() {
  local id name nodes spared=''
  nodes=$(DROVER_TOOL_TIMEOUT=3 other_nodes | cut -c "-$MAX_NAME_LENGTH" | paste -sd ' ')
  while read -r id name; do
    if [[ -z $name || -z $nodes ]] || is_listed "$name" "$nodes" || node_named "$name" >/dev/null; then spared+=" $id"; fi
  done <<<"$1"
  for id in $(wal_senders); do
    is_listed "$id" "$spared" || { kill -TERM "$id" && log "ended the replication client of process $id, which delayed the shutdown"; }
  done
}

# Succeeds once only the archiver has held up a shutdown for too long. On SIGTERM it completes its file, and begins no other.
# pgsql-archive.sh keeps the rest.
has_waited_for_archiver() {
  if [[ -z ${archiver_ended_at-} ]]; then
    list_backlog && read_control && [[ $state = 'shut down' ]] && can_archive || return
    archiver_ended_at=$SECONDS
    processes_titled archiver | xargs -r kill -TERM
  fi
  ((SECONDS - archiver_ended_at > ARCHIVER_TIMEOUT)) && [[ -z $(wal_senders) ]]
}

# shut_down_while COMMAND…: waits for a clean shutdown as long as the command succeeds. PostgreSQL itself waits until each
# replication client has confirmed all WAL, which a logical consumer may never do.
shut_down_while() {
  local senders begin checked
  senders=$(query_timeout=2 query "SELECT pid, application_name FROM pg_stat_replication WHERE $IS_STANDBY" 2>/dev/null) || senders=$(wal_senders streaming)
  begin=$SECONDS checked=$((SECONDS + 1))
  ! find_postmaster || kill -INT "$postmaster"
  while find_postmaster; do
    sleep 0.01
    ((SECONDS > checked)) || continue
    checked=$SECONDS
    ((SECONDS - begin < CONSUMER_TIMEOUT)) || end_consumers "$senders"
    ! has_waited_for_archiver && "$@" || return
  done
}
