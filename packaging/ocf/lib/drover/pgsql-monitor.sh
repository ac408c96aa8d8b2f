# The monitor of a running server, for the agent pgsql-rejoin. It reads no configuration file.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The WAL senders of standbys. A backup or pg_receivewal replays nothing, and a logical consumer is connected to a database.
STANDBY_SENDERS="pg_stat_replication AS sender WHERE replay_lsn IS NOT NULL
  AND pid IN (SELECT pid FROM pg_stat_activity WHERE datid IS NULL)"
# PostgreSQL shortens an application_name to this length.
MAX_NAME_LENGTH=63

# Prints `paused`, `streaming` or `waiting` for a standby. For a primary it prints `primary`, and a line for each current standby.
ask_server() {
  local limit=$maxlag
  [[ $limit =~ ^[0-9]+$ ]] || limit=0
  query "SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'primary' WHEN pg_is_wal_replay_paused() THEN 'paused'
      WHEN $IS_STREAMING THEN 'streaming' ELSE 'waiting' END" \
    "SELECT 'standby', application_name FROM $STANDBY_SENDERS AND state = 'streaming'
      AND CASE WHEN NOT pg_is_in_recovery() THEN $limit = 0 OR pg_current_wal_lsn() - write_lsn <= $limit END"
}

# Without a leader, a change would be delivered later, when it may be wrong. So only a different score is sent.
update_score() { [[ $(score_of "$2") = "$1" ]] || set_score "$1" "$2"; }

# store_scores ANSWER: scores all nodes by the answer of the primary.
store_scores() {
  local -x DROVER_TOOL_TIMEOUT=3
  local nodes node membership score updates=()
  nodes=$("$tools/crm_node" -l) || return
  while read -r _ node membership; do
    score=$OUTDATED_SCORE
    if [[ $node = "$this_node" ]]; then
      score=$PRIMARY_SCORE
    elif [[ $1$'\n' = *$'\n'"standby ${node:0:MAX_NAME_LENGTH}"$'\n'* ]]; then
      # While the other daemon of a pair restarts, its server keeps streaming.
      if [[ $membership != lost ]] || ! has_leader; then score=$STANDBY_SCORE; fi
    fi
    update_score "$score" "$node" &
    updates+=($!)
  done <<<"$nodes"
  await_all "${updates[@]}"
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
    [[ -e $standby_note ]] && ! is_last_primary "$this_node" && { promoted_elsewhere >/dev/null || is_last_primary_elsewhere; }
  else
    promoted=$(promoted_nodes) || exit "$RUNNING_PROMOTED"
    ! is_listed "$this_node" "${promoted//$'\n'/ }"
  fi
}

# monitor_primary ANSWER: the answer is empty if the server gave none.
monitor_primary() {
  if is_probe; then
    take_first_score
    return
  elif is_stray_server; then
    note_standby
    is_last_primary "$this_node" || set_score "$OUTDATED_SCORE"
    fail "$ERROR" "the server is writable, but the cluster has not promoted it; use \`drover resource switchover\` to change the primary"
  fi
  [[ ! -e $standby_note ]] || rm -f "$standby_note"
  if [[ -z $1 ]]; then
    # The senders are also gone at the moment of a crash, so one monitor proves nothing.
    if [[ -e $run/unscored && -z $(wal_senders streaming) ]] && is_ready && is_in_production; then store_scores primary; fi
    report_unscored "the primary does not answer the agent; read PostgreSQL's log"
  elif store_scores "$1"; then
    [[ ! -e $run/unscored ]] || rm -f "$run/unscored"
  else
    report_unscored "the cluster has not stored them; check that it has a leader, and that $this_node is a member"
  fi
}

# monitor_standby ANSWER
monitor_standby() {
  note_standby
  if [[ $1 = streaming ]] || { [[ $1 = paused ]] && is_streaming; } || { [[ -z $1 ]] && has_wal_receiver; }; then
    note_streaming
  fi
  is_probe || [[ $1 != @(waiting|paused) ]] || start_worker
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
