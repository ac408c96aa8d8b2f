# The promotion of the agent pgsql-rejoin. In the notification before it, each other instance publishes how much WAL it has.
# The candidate refuses if one has more, and lowers its own score, so that the cluster chooses again.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# Its value is TIMELINE#POSITION.
POSITION_ATTRIBUTE=lsn_location-$resource
NO_POSITION='0#0'

publish() { "$tools/attrd_updater" --private -n "$POSITION_ATTRIBUTE" -U "$1"; }
published_by() { "$tools/attrd_updater" --private --quiet --query --node "$1" -n "$POSITION_ATTRIBUTE"; }

# Sets `timeline` and `position` to the end of the local WAL. Fails for an instance that cannot be promoted, or is writable.
read_wal_end() {
  local answer end=$((SECONDS + query_timeout))
  read_control && read_position || return
  if is_parked; then
    if is_former_primary; then position=$work_end; else position=$(checkpoint_end); fi
    return
  fi
  ! is_rejoining && is_ready || return
  # A standby that has just started asks for a stream only when it has replayed its own files.
  while :; do
    answer=$(query "SELECT greatest(pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn()) - '0/0', pg_last_wal_receive_lsn() IS NULL
      WHERE pg_is_in_recovery()")
    [[ $answer =~ ^([0-9]+)\ ([tf])$ ]] || return
    position=${BASH_REMATCH[1]}
    if [[ $answer = *f ]] || ((SECONDS >= end)); then break; fi
    sleep 0.05
  done
  find_timeline
}

# The same for a standby that answers no query, as while it starts. `position` then lies within the last record.
read_wal_end_from_files() {
  local last
  ! is_rejoining && [[ -e $datadir/standby.signal ]] && read_control && [[ $state = 'in archive recovery' ]] || return
  read_position
  ! last=$(last_record) || position=$((last + 1))
}

# Prints each other node that has an instance, and whether that is `running` or `gone` at the time of the promotion.
list_rivals() {
  local node
  local -A rivals=()
  for node in ${OCF_RESKEY_CRM_meta_notify_active_uname-}; do rivals[$node]=running; done
  for node in ${OCF_RESKEY_CRM_meta_notify_stop_uname-}; do rivals[$node]=gone; done
  for node in ${OCF_RESKEY_CRM_meta_notify_start_uname-}; do rivals[$node]=running; done
  for node in "${!rivals[@]}"; do
    [[ $node = "$this_node" ]] || echo "$node ${rivals[$node]}"
  done
}

before_promotion() {
  if is_listed "$this_node" "${OCF_RESKEY_CRM_meta_notify_promote_uname-}"; then
    list_rivals >"$run/rivals"
    # The cluster waits for the others anyway. The WAL can only grow until the promotion.
    if [[ $(<"$run/rivals") = *' running'* ]] && read_wal_end; then echo "$timeline $position"; fi >"$run/position"
  elif read_wal_end || read_wal_end_from_files; then
    publish "$timeline#$position"
  else
    publish "$NO_POSITION"
  fi
}

refuse_promotion() {
  outdate_itself
  ! is_recorded_primary || ! read_wal_end || publish_data
  fail "$ERROR" "not promoted: $1"
}

# has_more_wal NODE TIMELINE POSITION
has_more_wal() {
  if (($2 != timeline)); then
    # An outdated instance has not got its timeline from the last primary.
    (($2 > timeline)) && ! is_outdated "$1"
  else
    (($3 > position))
  fi
}

# Sets `timeline` and `position` as the notification has found them, unless the server has left recovery since.
recall_position() { { is_parked || [[ -e $datadir/standby.signal ]]; } && read -r timeline position 2>/dev/null <"$run/position"; }

# is_irrelevant NODE: succeeds if what only that node has was never acknowledged, or was given up.
is_irrelevant() {
  local run_id
  is_listed "$1" "$marks" || return
  if is_given_up "$1"; then
    return 0
  elif is_recorded_primary; then
    # This promotion had begun before.
    [[ ${record[state]} = promoting && -e $standby_note ]]
  else
    [[ $1 != "${record[primary]}" ]] && find_own_run && [[ ${record[runs]} = "$run_id" ]]
  fi
}

# compare_with NODE running|gone: returns unless that instance has more WAL. Adds it to `compared`, and to `matched` if it is on the
# same timeline.
compare_with() {
  local theirs their_timeline their_position amounts
  ! is_irrelevant "$1" || return 0
  receive "position of $1" theirs || fail "$ERROR" "not promoted: the cluster does not answer"
  if [[ ! $theirs =~ ^([1-9][0-9]*)#([0-9]+)$ ]]; then
    [[ $2 = gone || $theirs = "$NO_POSITION" ]] || ! is_last_primary "$1" ||
      fail "$ERROR" "not promoted: the last primary on $1 has not published its position; read the log of that node"
    return
  fi
  their_timeline=${BASH_REMATCH[1]} their_position=${BASH_REMATCH[2]}
  [[ $2 = running ]] || { is_last_primary "$1" && ! is_chosen_by_operator; } || return 0
  { recall_position && ((timeline == their_timeline && position >= their_position)); } || read_wal_end ||
    refuse_promotion "the server does not answer as a standby, so its WAL cannot be compared with that of $1"
  if has_more_wal "$1" "$their_timeline" "$their_position"; then
    ! is_former_primary || write_primary_note damaged
    amounts="$(to_lsn "$their_position") on timeline $their_timeline, against $(to_lsn "$position") on timeline $timeline"
    refuse_promotion "$1 has more WAL ($amounts); promote that instance, or give up its WAL with \`$ACCEPT_COMMAND $this_node\`"
  fi
  compared+=("$1")
  ((their_timeline != timeline)) || matched+=("$1")
}

# require_recent_data SCORE NODES: returns unless the last primary may have continued without this instance. A constraint can
# outweigh a negative score.
require_recent_data() {
  local node
  case $1 in
    "$PRIMARY_SCORE" | "$FIRST_SCORE") return ;;
    -*) ;;
    # With more than two nodes, a primary runs only while a leader can store its scores.
    *) if [[ $2 = *' '* ]] || { is_trusted && ! receive fencing _; } || ! is_last_primary_elsewhere; then return; fi ;;
  esac
  for node in "${matched[@]}"; do
    ! is_last_primary "$node" || return 0
  done
  is_chosen_by_operator || refuse_promotion "the last primary may have continued without this standby; bring that primary back, \
or accept the loss of its commits with \`$ACCEPT_COMMAND $this_node\`"
}

is_in_production() { find_postmaster && read_control && [[ $state = 'in production' ]]; }

# A promotion first replays all WAL, and the replay lets a conflicting query run for max_standby_streaming_delay.
end_blocking_queries() {
  local count
  count=$(query_timeout=2 query "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND state <> 'idle' AND pid <> pg_backend_pid() AND EXISTS (SELECT FROM pg_stat_activity
      WHERE backend_type = 'startup' AND (wait_event_type = 'Lock' OR wait_event_type LIKE 'Buffer%' OR wait_event LIKE 'RecoveryConflict%'))" 2>/dev/null)
  ((${count:-0} == 0)) || log "ended $count sessions, because a query held up the replay before a promotion"
}

# Polls more often than pg_ctl does, because the clients are waiting.
leave_recovery() {
  local polls=0
  as_owner "$bindir/pg_ctl" promote -s -W -D "$pgdata" || return
  until [[ ! -e $datadir/standby.signal ]] && is_in_production; do
    find_postmaster || return
    ((++polls % 30 != 0)) || end_blocking_queries
    sleep 0.01
  done
}

# Does not wait for the next poll of pg_ctl.
start_and_leave_recovery() {
  local task code
  start_standby &
  task=$!
  while kill -0 "$task" 2>/dev/null && ! is_ready; do sleep 0.01; done
  await_start && leave_recovery
  code=$?
  wait "$task" && return "$code"
}

make_writable() {
  if is_parked; then
    forget_hold
    # After a crash, only a new timeline lets an absent standby see that it has more.
    if read_control && was_stopped_cleanly; then start_primary && await_start; else start_and_leave_recovery; fi
  elif ! is_in_production && ! leave_recovery; then
    # A standby exits instead if the primary had raised a limit.
    ! find_postmaster && read_control && [[ $state = *' in recovery' || $state = 'in archive recovery' ]] || return
    end_server
    start_and_leave_recovery
  fi
}

# take_highest_score NODES: a lost primary would keep its score, and could be promoted with old data.
take_highest_score() {
  local node updates=()
  set_score "$PRIMARY_SCORE" &
  updates+=($!)
  for node in $1; do
    set_score "$OUTDATED_SCORE" "$node" &
    updates+=($!)
  done
  await_all "${updates[@]}"
}

# compare_with_others NODES
compare_with_others() {
  local node presence
  while read -r node presence; do compare_with "$node" "$presence"; done <"$run/rivals"
  # The last primary may have stopped in an earlier transition.
  for node in $1; do
    if [[ -n ${requests[position of $node]-} ]] || ! is_last_primary "$node"; then continue; fi
    ask "position of $node" published_by "$node"
    compare_with "$node" gone
  done
}

# If the node fails before the scores are stored, no client has reached the server. Without a record, its promotion counts as a stray one.
promote() {
  local score nodes node withdrawal compared=() matched=()
  if ! is_held || is_parked; then end_worker; fi
  ! is_held || is_parked ||
    fail "$ERROR" "the instance is still $(<"$run/phase"); ban its promotion while the attribute $resource-rejoin is defined"
  is_parked || is_ready || fail_with_cause "$ERROR" "the server does not run"
  ask score score_of "$this_node"
  ask nodes other_nodes
  ask fencing has_fencing_failed_since_stream
  ask mark is_recorded_as_ineligible "$this_node"
  [[ ! -e $run/rivals ]] || while read -r node _; do ask "position of $node" published_by "$node"; done <"$run/rivals"
  { read_record && receive score score && receive nodes nodes; } ||
    fail "$ERROR" "not promoted: the cluster does not answer"
  nodes=${nodes//$'\n'/ }
  if [[ $score != "$PRIMARY_SCORE" ]] || ! is_in_production; then
    ! receive mark _ || fail "$ERROR" "not promoted: the last primary may have acknowledged commits without this instance; bring that \
primary back, or accept their loss with \`$ACCEPT_COMMAND $this_node\`"
    [[ -e $run/rivals ]] || fail "$ERROR" "not promoted: there was no notification; give the clone the option \`notify: true\`"
    if ! is_accepted; then
      compare_with_others "$nodes"
      require_eligible_data "$score" "$nodes"
    fi
  fi
  "$tools/attrd_updater" --private -n "$POSITION_ATTRIBUTE" -D &
  withdrawal=$!
  record_promotion "$nodes" || fail "$ERROR" "not promoted: the cluster has not recorded that the other nodes are not eligible"
  note_naming
  close_server
  rm -f "$run/awaited"
  make_writable || fail_with_cause "$ERROR" "the promotion has failed"
  [[ $score = "$PRIMARY_SCORE" ]] || take_highest_score "$nodes" || fail "$ERROR" "the promotion scores could not be stored"
  wait "$withdrawal"
  rm -f "$run"/{failure,outdated,position,former-record,synchronous} "$standby_note" "$primary_note"
  end_progress
  return "$SUCCESS"
}
