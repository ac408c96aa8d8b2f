# The monitor of a running server, for the agent pgsql-rejoin. No invalid configuration file disturbs it.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# Prints `paused`, `streaming` or `waiting` for a standby, and the claim of its stream. For a primary it prints `primary`, and a survey.
ask_server() {
  query "SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'primary' WHEN pg_is_wal_replay_paused() THEN 'paused'
      WHEN $IS_STREAMING THEN 'streaming' ELSE 'waiting' END, $OWN_CLAIM" "${SURVEY[@]}"
}

# Without a leader, a change would be delivered later, when it may be wrong. So only a different score is sent.
update_score() {
  [[ $(score_of "$2") != "$1" ]] || return 0
  # A mark also binds if the whole record could not be read.
  if [[ $1 = "$STANDBY_SCORE" && -z $version ]] && is_recorded_as_ineligible "$2"; then return 0; fi
  set_score "$1" "$2"
}

# Prints the score of another node, or nothing if it stays. The limits of lag apply only to commits that do not wait.
choose_score() {
  if is_listed "$1" "$marks ${wanted_marks[*]}" || [[ $waiting = suspended ]]; then
    echo "$OUTDATED_SCORE"
  elif is_listed "$1" "${eligible_nodes[*]}" && [[ $do_all_commits_wait = t ]]; then
    ! is_listed "$1" "${streaming_nodes[*]}" || echo "$STANDBY_SCORE"
  elif is_listed "$1" "${current_nodes[*]}"; then
    echo "$STANDBY_SCORE"
  else
    echo "$OUTDATED_SCORE"
  fi
}

store_scores() {
  local node score updates=()
  update_score "$PRIMARY_SCORE" "$this_node" &
  updates+=($!)
  for node in "${other_nodes[@]}"; do
    score=$(choose_score "$node")
    [[ -n $score ]] || continue
    update_score "$score" "$node" &
    updates+=($!)
  done
  await_all "${updates[@]}"
}

# attend_standbys ANSWER: records and scores all nodes by the answer of the primary. The record must have been read before it.
attend_standbys() {
  local -x DROVER_TOOL_TIMEOUT=3
  local lock eligible_nodes=() wanted_marks=()
  # A monitor can outlive its daemon, and must not turn the waiting off after a later one has made a standby eligible.
  exec {lock}<"$run"
  flock -w 1 "$lock" || return
  # The promotion is complete, and clients may have written.
  [[ ! -e $run/former-record ]] || rm -f "$run/former-record"
  read_survey "$1"
  read_membership || return
  judge_mode
  judge_waiting
  judge_standbys
  note_synchronous_standbys
  keep_record
  flock -u "$lock"
  exec {lock}<&-
  if has_record && ! is_alone && ! is_waiting_confirmed && [[ $waiting != never ]]; then start_job confirmer confirm_waiting; fi
  limit_copy_slots
  store_scores
}

# Commits that wait for a standby can use up the connections of the agent too. A standby may stream under a new name.
attend_without_answer() {
  local names
  names=$(configured_value synchronous_standby_names 2>/dev/null)
  has_drawn_names || is_alone || own_names=$names
  attend_standbys "server $(now)000000 f $names"
}

# report_unscored REASON: the examination passes it on to `status`.
report_unscored() {
  [[ ! -e $run/unscored ]] || return 0
  log "the promotion scores are not up to date: $1"
  echo "$1" >"$run/unscored"
}

# Succeeds if the server is writable although the cluster has not promoted it.
is_stray_server() {
  local promoted
  if [[ ${OCF_RESKEY_CRM_meta_role-} = @(Promoted|Master) ]]; then
    # After probes, the cluster lists any writable server as promoted.
    [[ -e $standby_note ]] && ! is_last_primary "$this_node" && ! is_accepted && { promoted_elsewhere >/dev/null || is_last_primary_elsewhere; }
  else
    promoted=$(promoted_nodes) || exit "$RUNNING_PROMOTED"
    ! is_listed "$this_node" "${promoted//$'\n'/ }"
  fi
}

# monitor_primary ANSWER: the answer is empty if the server gave none.
monitor_primary() {
  if is_probe; then
    take_first_score
    start_watcher
    return
  elif is_stray_server; then
    note_standby
    is_last_primary "$this_node" || set_score "$OUTDATED_SCORE"
    fail "$ERROR" "the server is writable, but the cluster has not promoted it; use \`drover resource switchover\` to change the primary"
  fi
  [[ ! -e $standby_note ]] || rm -f "$standby_note"
  if [[ -z $1 ]]; then
    # The senders are also gone at the moment of a crash, so one monitor proves nothing.
    if [[ -e $run/unscored ]]; then
      : >"$run/synchronous"
      if [[ -e $run/outage || -z $(wal_senders streaming) ]] && is_ready && is_in_production; then attend_without_answer; fi
    fi
    report_unscored "the primary does not answer the agent; read PostgreSQL's log"
  elif attend_standbys "$1"; then
    [[ ! -e $run/unscored ]] || rm -f "$run/unscored"
  else
    report_unscored "the cluster has not stored them; check that it has a leader, and that $this_node is a member"
  fi
  start_watcher
}

# monitor_standby ANSWER
monitor_standby() {
  local activity claim
  read -r activity claim <<<"$1"
  note_standby
  is_probe || keep_run
  if [[ -n $claim ]] || { [[ -z $activity ]] && has_wal_receiver; }; then
    note_streaming
    publish_stream "$claim"
  fi
  is_probe || [[ $activity != @(waiting|paused) ]] || start_worker
  is_probe || [[ $activity != waiting ]] || await_stream
}

# A server that rejects the agent is alive. One that lets every connection wait, or never completes its shutdown, serves nobody.
# is_hung CODE: the code is that of the query.
is_hung() {
  if (($1 != TIMED_OUT)) && ! has_status stopping; then
    [[ ! -e $run/silent ]] || rm -f "$run/silent"
    return 1
  fi
  [[ -e $run/silent ]] || touch "$run/silent"
  is_older "$run/silent" "$stall_timeout"
}

monitor_server() {
  local answer code
  [[ -e $datadir/standby.signal ]] || DROVER_TOOL_TIMEOUT=3 read_record
  answer=$(ask_server)
  code=$?
  # The worker may have stopped the server meanwhile.
  ! is_held || return "$SUCCESS"
  if ! find_postmaster; then
    monitor_without_server
    return
  elif ! is_probe && is_hung "$code"; then
    fail "$ERROR" "the server has accepted no connection for $stall_timeout s"
  elif ((code != 0)); then
    answer=''
    has_data || fail "$ERROR" "$missing"
  fi
  if [[ $answer = primary* ]] || { [[ -z $answer ]] && { [[ ! -e $datadir/standby.signal ]] || is_in_production; }; }; then
    monitor_primary "$answer"
    return "$RUNNING_PROMOTED"
  fi
  monitor_standby "$answer"
  return "$SUCCESS"
}
