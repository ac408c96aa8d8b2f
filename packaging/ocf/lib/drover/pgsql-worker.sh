# The part of the agent pgsql-rejoin that runs in the background, so that no operation waits for a repair. A monitor starts
# the worker whenever the instance does not stream. Each run makes one attempt.
# shellcheck shell=bash

# One rewind, one copy, and one more start.
MAX_ATTEMPTS=3
# The seconds for which a demoted primary waits for its successor before it starts as a standby.
SUCCESSOR_TIMEOUT=10
# The seconds after which a primary resumes the crash recovery that it has ended for a standby that was not promoted.
TAKEOVER_TIMEOUT=60
# The seconds for which the same reason must keep a standby from streaming before it is reported.
REPORT_DELAY=3

# hold starting|rejoining: lets the instance count as running although its server does not answer, and prevents its promotion.
hold() {
  echo "$1" >"$run/phase"
  set_attribute rejoin "$1"
}
is_held() { [[ -e $run/phase ]]; }
is_rejoining() { is_held && [[ $(<"$run/phase") = rejoining ]]; }

# A parked instance is a stopped primary that counts as unpromoted. It starts when it or another instance is promoted.
park() { echo parked >"$run/phase"; }
is_parked() { is_held && [[ $(<"$run/phase") = parked ]]; }

# A start as a standby would empty the unlogged tables, end the archiving, and could not lower a limit.
must_avoid_recovery() {
  ! has_backlog || return 0
  [[ -z $(find "$datadir/base/" "$datadir"/pg_tblspc/*/ -name '*_init' -print -quit 2>/dev/null) ]] || return 0
  read_settings "${!LIMITS[@]}"
  [[ -n $(limit_options) ]]
}

remove_hold_attribute() { ! is_held || is_parked || "$tools/attrd_updater" -n "$resource-rejoin" -D; }
forget_hold() { rm -f "$run"/{phase,attempts,repaired,stuck,reported,interrupted}; }

# Only the monitor of a primary that sees this standby raises the score again, even after a reboot.
hold_for_repair() {
  hold rejoining
  outdate_itself
}

find_worker() { find_job worker; }
start_worker() { start_job worker work; }
end_worker() { end_job worker; }

give_up() {
  echo "$1" >"$run/failure"
  exit
}

# accept CODE REASON: returns only if the code is that of a success. Only a repair is given up: an intact standby keeps trying.
accept() {
  (($1 == STUCK || $1 == HINDERED)) || rm -f "$run/stuck"
  case $1 in
    "$DONE") return ;;
    "$TRY_LATER") end_progress ;;
    "$STUCK" | "$HINDERED")
      [[ -e $run/stuck && $(<"$run/stuck") = "$2" ]] || echo "$2" >"$run/stuck"
      if (($1 == STUCK)) && is_rejoining && is_older "$run/stuck" "$stall_timeout"; then give_up "$2"; fi
      ! is_older "$run/stuck" "$REPORT_DELAY" || report_progress "does not follow the primary yet: $2"
      ;;
    *) give_up "${2:-pgsql-repair has exited with $1; read the log of the node}" ;;
  esac
  [[ -e $run/reported && $(<"$run/reported") = "$2" ]] || log "waiting: $2"
  echo "$2" >"$run/reported"
  exit
}

start_held_standby() { start_standby && is_ready && remove_hold_attribute && forget_hold && await_stream; }

unpark() {
  read_control || return
  if ! was_stopped_cleanly; then
    [[ -e $run/outdated ]] && promoted_elsewhere >/dev/null || return
    hold_for_repair
    rejoin
    return
  fi
  [[ -e $run/outdated ]] || { is_older "$run/phase" "$SUCCESSOR_TIMEOUT" && ! must_avoid_recovery; } || return
  # An attribute would interrupt the transition of a switchover.
  echo starting >"$run/phase"
  start_held_standby
}

# restart_standby REASON
restart_standby() {
  # With an invalid file, the server would not start again.
  configured_value port &>/dev/null || return
  log "restarting the standby, because $1"
  is_held || hold starting
  shut_down
  if is_rejoining; then start_standby; else start_held_standby; fi
}

# A primary that outlives the stream may have no leader to lower the standby's score, or take another replica for this one.
is_left_behind() {
  ! is_parked && is_trusted && as_owner "$bindir/pg_isready" -q -t 1 -d "dbname=postgres $source" &&
    ! is_streaming && ! is_trusted_without_primary
}

# The primary keeps the score of a synchronous standby that is away. Once this one would refuse its promotion, `status` must know.
has_outlived_trust() {
  local -x DROVER_TOOL_TIMEOUT=1
  ! is_trusted && ! is_held && [[ $(score_of "$this_node") = "$STANDBY_SCORE" && $(other_nodes) != *$'\n'* ]] &&
    promoted_elsewhere >/dev/null && ! is_streaming
}

resume_recovery() {
  log "no standby was promoted, so the crash recovery continues"
  end_server
  (recover_primary) || give_up "the crash recovery has failed; read the log of the node"
  remove_hold_attribute && forget_hold && park
}

# Data in the middle of a repair cannot be started.
end_hold_of_accepted_data() {
  ! is_marked && ! is_locked && ! find_postmaster && read_control || return 0
  if is_crashed_primary; then
    resume_recovery
  elif is_stopped_primary; then
    read_position
    is_former_primary || note_primary
    remove_hold_attribute && forget_hold && park
  else
    start_held_standby
  fi
}

work() {
  # In a switchover, synchronous commits wait for the start of a parked instance.
  if is_parked; then set_claim "$NO_STREAM" & else find_and_publish_stream; fi
  # A daemon that restarts forgets a failed fencing.
  if is_left_behind || DROVER_TOOL_TIMEOUT=3 has_fencing_failed_since_stream; then end_trust; fi
  ! has_outlived_trust || outdate_itself
  ! is_outdated "$this_node" || note_outdated
  is_parked || seek_promotion
  if is_parked; then
    unpark
    ! is_parked || seek_promotion
  elif is_older "$run/interrupted" "$TAKEOVER_TIMEOUT" && is_last_primary "$this_node"; then
    resume_recovery
  elif is_ready && ! is_detached && lacks_limits; then
    restart_standby 'the primary has raised a limit such as max_connections'
  elif ! is_rejoining && is_trusted_without_primary; then
    renew_trust
    end_blocking_queries
  else
    rejoin
  fi
}

rejoin() {
  local primary output code method=repair question=examine
  primary=$(promoted_elsewhere) || accept "$TRY_LATER" "no other instance is promoted"
  ! is_last_primary "$this_node" || accept "$TRY_LATER" "the server on $primary was not promoted by the cluster"
  if find_postmaster; then
    ! is_detached || question=compare
    output=$(as_owner "$library/pgsql-repair" "$question" "$primary")
    code=$?
    # A standby also stops streaming while it is promoted by hand. The next monitor must find that, so that it is reported.
    if ! is_held && is_in_production; then return 0; fi
    if ((code != DIVERGED && code != LACKS_WAL)); then
      accept "$code" "$output"
      if is_detached; then restart_standby 'it has no WAL that the primary lacks, and may stream'; else find_and_publish_stream; fi
      return
    fi
    log "$output"
    ((code != LACKS_WAL)) || method=replace
    hold_for_repair
    shut_down
  fi
  end_server
  create_repairs
  [[ ! -e $run/repaired ]] || method=replace
  if [[ -e $run/attempts ]] && (($(wc -l <"$run/attempts") >= MAX_ATTEMPTS)) || [[ -e $run/repaired && -e $(<"$run/repaired")/data ]]; then
    ((${code:-0} != LACKS_WAL)) || give_up "$output, although it is a fresh copy; raise wal_keep_size or max_replication_slots there"
    give_up "the server does not start as a standby; read PostgreSQL's log"
  fi
  output=$(as_owner "$library/pgsql-repair" "$method" "$primary")
  accept $? "$output"
  echo >>"$run/attempts"
  if [[ -n $output ]]; then
    echo "$output" >"$run/repaired"
    set_attribute set-aside "$output"
  fi
  start_standby && await_stream
}
