# Chooses the standbys for which the commits of a primary wait, for the agent pgsql-rejoin.
# shellcheck shell=bash disable=SC2004,SC2034,SC2154 # the agent's files share their variables

# The waiting begins again when a standby lacks at most so many bytes, and none that were written before the last monitor.
MAX_RETURN_LAG=16777216
NEGLIGIBLE_LAG=65536
# A standby that advances is left if a commit would wait for more than so many seconds.
MAX_COMMIT_WAIT=30
# A standby that is left again within FLAP_TIME must first stream for some seconds, which double each time.
FLAP_TIME=600 FIRST_RETURN_DELAY=30 MAX_RETURN_DELAY=300

# is_running NODE
is_running() {
  [[ -v running_now ]] || running_now=$(running_nodes) || running_now=$1
  is_listed "$1" "$running_now" && ! is_listed "$1" "${lost_nodes[*]}"
}

# A node's own name is also that of a copy of its disk, so it needs proof.
can_be_awaited() {
  if [[ $naming = fixed ]]; then
    [[ -z $own_names ]] || is_synchronous_name "$1" "$own_names"
  else
    [[ ${run_on[$1]} != "$NO_RUN" || -n ${sender_of[$1]-} ]]
  fi
}

# is_worth_waiting_for NODE: a standby whose instance runs gets some seconds to connect.
is_worth_waiting_for() {
  if has_sender_named "${name_on[$1]}" "${streaming_senders[@]}" && ! is_listed "$1" "${lost_nodes[*]}"; then
    [[ ! -e $run/absent-$1 ]] || rm -f "$run/absent-$1"
    return 0
  fi
  [[ -e $run/absent-$1 ]] || touch "$run/absent-$1"
  ! is_older "$run/absent-$1" "$(seconds_before_alone)" && is_running "$1"
}

# has_caught_up NODE
has_caught_up() {
  local id=${sender_of[$1]-} earlier left_at delay since
  is_listed "$1" "${streaming_nodes[*]}" || return
  { read -r earlier <"$run/ahead"; } 2>/dev/null || earlier=$flush_position
  ((sender_lag[$id] <= NEGLIGIBLE_LAG || (sender_lag[$id] <= MAX_RETURN_LAG && sender_flush[$id] >= earlier))) || return
  { read -r left_at delay <"$run/left"; } 2>/dev/null || return 0
  since=$((left_at > sender_start[$id] ? left_at : sender_start[$id]))
  ((server_time < since || server_time - since >= delay * 1000000))
}

# Delays the next return if the primary has left a standby that it had reached, and has done so before.
note_leaving() {
  local left_at delay node
  for node in "${other_nodes[@]}"; do
    if [[ ! -e $run/reached-$node ]] || ! is_running "$node"; then continue; fi
    if { read -r left_at delay <"$run/left"; } 2>/dev/null && ((server_time - left_at < FLAP_TIME * 1000000)); then
      delay=$((delay == 0 ? FIRST_RETURN_DELAY : 2 * delay > MAX_RETURN_DELAY ? MAX_RETURN_DELAY : 2 * delay))
      log "the standby was left again, so it must stream for $delay s before commits wait for it"
    else
      delay=0
    fi
    echo "$server_time $delay" >"$run/left"
    break
  done
  rm -f "$run"/{reached-*,behind}
}

# Succeeds if too few senders acknowledge commits. That of a fenced node remains until its timeout.
do_commits_wait() {
  local id node count=${#awaited_senders[@]}
  for node in "${lost_nodes[@]}"; do
    for id in "${awaited_senders[@]}"; do
      [[ ${sender_name[$id]} != "${name_on[$node]}" ]] || count=$((count - 1))
    done
  done
  ((count < $(required_standbys "$synchronous_names")))
}

# Succeeds if the standbys, at their speed since a commit has begun to wait, take too long to acknowledge it.
are_standbys_too_slow() {
  local id flushed=0 since target start elapsed patience
  for id in "${awaited_senders[@]}"; do ((sender_flush[$id] <= flushed)) || flushed=${sender_flush[$id]}; done
  if ((waiting_commits == 0 || flushed == 0)); then
    [[ ! -e $run/behind ]] || rm -f "$run/behind"
    return 1
  elif ! { read -r since target start <"$run/behind"; } 2>/dev/null || ((flushed >= target || server_time < since)); then
    echo "$server_time $flush_position $flushed" >"$run/behind"
    return 1
  fi
  elapsed=$(((server_time - since) / 100000)) patience=$((10 * $(seconds_before_alone)))
  ((elapsed >= patience && (target - start) * elapsed > (flushed - start) * 10 * MAX_COMMIT_WAIT))
}

# Until the first monitor has chosen, a server that waits does so for all.
was_awaited() {
  [[ $waiting = @(confirmed|unconfirmed) ]] && { [[ ! -e $run/awaited ]] || is_listed "$1" "$(<"$run/awaited")"; }
}

is_time_to_leave() {
  local required=1
  [[ $naming = drawn || -z $own_names ]] || required=$(required_standbys "$own_names")
  if has_flag released; then
    return 0
  elif [[ $waiting = suspended ]]; then
    ((${#awaited_nodes[@]} < required))
  elif [[ $mode != synchronous || $is_overridden = t || $are_files_usable = f ]]; then
    return 1
  elif ((${#awaited_nodes[@]} < required)); then
    [[ $waiting = never ]] || do_commits_wait
  else
    are_standbys_too_slow
  fi
}

# Sets `awaited_nodes`, and `is_leaving` if commits shall wait for none.
choose_awaited_nodes() {
  local node candidates=()
  awaited_nodes=() is_leaving=''
  for node in "${other_nodes[@]}"; do
    can_be_awaited "$node" || continue
    candidates+=("$node")
    if was_awaited "$node"; then
      ! is_worth_waiting_for "$node" || awaited_nodes+=("$node")
      ! is_listed "$node" "${streaming_nodes[*]}" || [[ -e $run/reached-$node ]] || touch "$run/reached-$node"
    elif has_caught_up "$node"; then
      rm -f "$run/absent-$node"
      awaited_nodes+=("$node")
      touch "$run/reached-$node"
    fi
  done
  echo "$flush_position" >"$run/ahead"
  if is_time_to_leave; then
    awaited_nodes=() is_leaving=yes
  elif ((${#awaited_nodes[@]} == 0)); then
    awaited_nodes=("${candidates[@]}")
  fi
}

# Prints the value of synchronous_standby_names for that choice.
awaited_names() {
  local node names=''
  for node in "${awaited_nodes[@]}"; do names+=", \"${name_on[$node]}\""; done
  if [[ -n $is_leaving ]]; then
    echo
  elif [[ $naming = fixed ]]; then
    echo "$own_names"
  elif [[ -z $names ]]; then
    echo "$NOBODY"
  else
    echo "ANY 1 (${names#, })"
  fi
}
