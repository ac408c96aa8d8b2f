# Keeps the record and the waiting of a primary in step, for the agent pgsql-rejoin.
#
# A standby is eligible only while the primary waits for it. So the waiting ends after the record has changed, and begins before:
#
#   leaving     1. record all other nodes as not eligible      2. turn the waiting off
#   returning   1. turn it on, and confirm that    2. let the standby pass a barrier (pgsql-standbys.sh)    3. record it as eligible
# shellcheck shell=bash disable=SC2004,SC2034,SC2154 # the agent's files share their variables

# Returns unless another primary has marked this node, whose server somebody has then started as a primary. A mark is harmless if a
# restore of the cluster has made it void, or if the eligible nodes follow this one.
require_undeposed() {
  local mark node
  is_listed "$this_node" "$marks" && ! is_recorded_primary && [[ $record_kind != void ]] || return 0
  mark=$(mark_of "$this_node") || return
  [[ $mark != @(void|eligible) ]] || return 0
  for node in "${other_nodes[@]}"; do
    if [[ $node != "${record[primary]}" ]] && is_listed "$node" "$marks"; then continue; fi
    ! has_sender_named "${name_on[$node]}" "${streaming_senders[@]}" || continue
    note_standby
    fail "$ERROR" "the server is writable, but $node may have acknowledged commits since; only the cluster may start PostgreSQL"
  done
}

# Somebody may have restored the data, and have started the server.
require_recorded_data() {
  [[ $record_kind != full || -z $server_identity ]] || has_least_position "$server_identity" "$server_timeline" "$flush_position" ||
    fail "$ERROR" "$(describe_older_data "$server_identity" "$server_timeline" "$flush_position")"
}

# Sets `waiting` to `never` if commits do not wait, to `suspended` if that is this agent's doing, or to `unconfirmed` or `confirmed`.
judge_waiting() {
  if is_alone && [[ $mode != asynchronous ]]; then
    waiting=suspended
  elif [[ -z $synchronous_names ]]; then
    waiting=never
  elif is_waiting_confirmed; then
    waiting=confirmed
  else
    waiting=unconfirmed
  fi
  [[ $waiting != @(never|suspended) ]] || doubt_waiting
}

# stays_eligible NODE: no commit is acknowledged without a standby for which the primary keeps waiting, even if that is away.
stays_eligible() {
  ! is_listed "$1" "$marks" && [[ $waiting = confirmed && ${run_on[$1]} != "$NO_RUN" ]] && ((${#strangers[@]} == 0)) &&
    is_listed "${run_on[$1]}" "${record[runs]}" && { is_listed "$1" "${streaming_nodes[*]}" || is_running "$1"; }
}

# Sets `eligible_nodes`, and `wanted_marks` to the others. The cluster lifts no mark in unmanaged time.
judge_eligibility() {
  local node
  eligible_nodes=() wanted_marks=()
  for node in "${other_nodes[@]}"; do
    if is_listed "$node" "${awaited_nodes[*]}" && ! has_flag paused &&
      { is_listed "$node" "${synchronous_nodes[*]}" || stays_eligible "$node"; }; then
      eligible_nodes+=("$node")
    else
      wanted_marks+=("$node")
    fi
  done
}

# list_runs NAMES: a run that is no longer awaited stays in the list until the eligible ones have all that it has acknowledged.
list_runs() {
  local node id runs=() is_settled=yes
  ((${#eligible_nodes[@]} > 0)) || return 0
  [[ $1 = "$synchronous_names" ]] || is_settled=''
  for node in "${eligible_nodes[@]}"; do is_listed "$node" "${synchronous_nodes[*]}" || is_settled=''; done
  for node in "${awaited_nodes[@]}"; do runs+=("${run_on[$node]}"); done
  for id in ${record[runs]}; do
    [[ -n $is_settled ]] || is_listed "$id" "${runs[*]}" || runs+=("$id")
  done
  echo "${runs[*]}"
}

# A checkpoint and a replayed position are never within a record of the WAL, so intact data reaches them after a crash too.
raise_least_position() {
  local id least=${record[position]:-0}
  [[ -n $server_identity ]] || return 0
  ((checkpoint_position <= least)) || least=$checkpoint_position
  for id in "${sender_of[@]}"; do ((sender_replay[$id] <= least || sender_replay[$id] > flush_position)) || least=${sender_replay[$id]}; done
  record[identity]=$server_identity record[timeline]=$server_timeline record[position]=$least
}

# update_record NAMES: a leaving writes even the same content, because the new version rejects a delayed write that would lift a mark.
update_record() {
  record[runs]=$(list_runs "$1")
  record[primary]=$this_node record[state]=running record[mode]=$mode record[naming]=$naming
  note_fork
  ((${#wanted_marks[@]} > 0)) || record[history]=''
  if [[ $(format_note) = "$note" ]] && has_marks "${wanted_marks[*]}" && ! has_flag resumed && ! has_flag released &&
    [[ -z $is_leaving || $waiting = suspended ]]; then
    return 0
  fi
  raise_least_position
  write_record "${wanted_marks[*]}"
}

are_others_marked() {
  local node
  for node in "${other_nodes[@]}"; do is_listed "$node" "$marks" || return; done
}

# await_standbys NAMES
await_standbys() {
  if [[ -n $is_leaving ]]; then
    if [[ $waiting != suspended ]]; then
      log "no standby acknowledges commits in time, so the primary continues alone"
      note_leaving
    fi
    : >"$run/synchronous"
    stop_waiting
  elif [[ $naming = drawn ]]; then
    override synchronous_standby_names "$1"
  else
    override synchronous_standby_names
  fi
  echo "${awaited_nodes[*]}" >"$run/awaited"
  # An administrator may have replaced postgresql.conf.
  if has_override synchronous_standby_names && [[ $1 != "$synchronous_names" && $is_overridden != t ]]; then include_overrides; fi
}

become_asynchronous() {
  ! has_record || delete_record || return
  note_naming
  if [[ $replication = asynchronous && -n $own_names ]]; then
    override synchronous_standby_names ''
    [[ -z $synchronous_names || $is_overridden = t ]] || include_overrides
  elif [[ $are_files_usable = t ]]; then
    override synchronous_standby_names
  fi
}

# Takes the next step of leaving or returning. Sets `eligible_nodes` and `wanted_marks` in a synchronous mode.
keep_record() {
  local names
  [[ $record_kind != unknown ]] || return 0
  require_undeposed || return
  require_recorded_data
  if [[ $mode != @(synchronous|strict) ]]; then
    [[ -z $mode ]] || become_asynchronous
    return
  fi
  choose_awaited_nodes
  judge_eligibility
  names=$(awaited_names)
  if update_record "$names"; then
    note_naming
    await_standbys "$names"
  elif has_record && are_others_marked; then
    [[ -n $is_leaving ]] || await_standbys "$names"
  elif [[ $waiting = suspended ]]; then
    # An operator has removed a mark.
    close_server
  fi
}
