# Lets a synchronous primary continue without a standby, for the parameter continue_alone_after of the agent pgsql-rejoin.
#
# A standby is eligible only while the primary waits for it. The cluster records the nodes that are not, and accepts a change only
# from the primary, and only for the record's present version. So the waiting ends after the record has changed, and begins before:
#
#   leaving     1. record all other nodes as not eligible      2. turn the waiting off
#   returning   1. turn it on, and confirm that    2. let the standby pass a barrier (pgsql-standbys.sh)    3. record it as eligible
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The waiting is off while this file has content. It is outside the data, so that neither a backup nor a reboot preserves it.
alone_file=$run/continue-alone.conf
MARK_ATTRIBUTE=ineligible-$resource
NO_RECORD=none
# The waiting is turned on again when a standby lacks at most so many bytes, for which the next commits wait.
MAX_RETURN_LAG=16777216

call_record() { "$tools/drover_eligibility" -r "$resource" "$@"; }

# Sets `version`, and `marks` to the nodes that are not eligible.
read_record() {
  local record
  version='' marks=''
  record=$(call_record --query 2>/dev/null) || return
  read -r version marks <<<"$record"
}

# write_record NODES
write_record() {
  local next
  next=$(call_record --if-version "$version" --ineligible "$1") || return
  version=$next marks=$1
}

mark_of() { "$tools/crm_attribute" --lifetime forever --quiet --node "$1" --name "$MARK_ATTRIBUTE" --query --default eligible; }

# Also succeeds if the cluster does not answer.
is_recorded_as_ineligible() { [[ $(mark_of "$1") != eligible ]]; }

# has_named_standby NODE
has_named_standby() {
  local id
  for id in "${streaming_senders[@]}"; do
    [[ ${sender_name[$id]} != "${1:0:MAX_NAME_LENGTH}" ]] || return 0
  done
  return 1
}

# Returns unless another primary has marked this node, whose server somebody has then started as a primary. A mark is harmless if a
# restore of the cluster has made it void, or if the eligible nodes follow this one.
require_undeposed() {
  local mark node
  is_listed "$this_node" "$marks" || return 0
  mark=$(mark_of "$this_node") || return
  [[ $mark != @(void|eligible) ]] || return 0
  for node in "${other_nodes[@]}"; do
    if is_listed "$node" "$marks" || has_named_standby "$node"; then continue; fi
    note_standby
    fail "$ERROR" "the server is writable, but $node may have acknowledged commits since; only the cluster may start PostgreSQL"
  done
}

is_alone() { [[ -s $alone_file ]]; }
# PostgreSQL would log a missing file whenever it reads its settings.
create_alone_file() { [[ -e $alone_file ]] || { chmod 755 "$run" && install -m 644 /dev/null "$alone_file"; }; }
reload_settings() { ! find_postmaster || kill -HUP "$postmaster"; }

# The guard confirms the waiting for a token. A new token makes all earlier confirmations void.
doubt_waiting() { echo "$$-$RANDOM-$(now)" >"$run/unconfirmed"; }
is_waiting_confirmed() { [[ ! -e $run/unconfirmed ]] || { [[ -e $run/confirmed && $(<"$run/confirmed") = "$(<"$run/unconfirmed")" ]]; }; }

# The last line of postgresql.conf overrides all but ALTER SYSTEM and the command line.
stop_waiting() {
  local include="include_if_exists = '$alone_file'" last
  last=$(grep -vE '^\s*(#|$)' "$pgdata/postgresql.conf" | tail -n 1)
  [[ $last = "$include" ]] ||
    printf '\n%s\n' "# Drover fills this file while the primary continues without a standby."$'\n'"$include" |
    as_owner tee -a "$pgdata/postgresql.conf" >/dev/null || return
  doubt_waiting
  echo "synchronous_standby_names = ''" >"$alone_file" && reload_settings
}

restore_waiting() {
  is_alone || return 0
  doubt_waiting
  : >"$alone_file"
  reload_settings
}

# For a server that has stopped. Its next start begins with the waiting on.
forget_waiting() {
  : >"$alone_file"
  rm -f "$run"/{unconfirmed,confirmed,unacknowledged,barrier,marks}
}

# Sets `waiting` to `never` if commits do not wait, to `suspended` if that is this agent's doing, or to `unconfirmed` or `confirmed`.
judge_waiting() {
  if is_alone; then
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

may_continue_alone() { [[ $continue_alone_after =~ ^[1-9][0-9]{0,8}$ ]]; }

# Succeeds if too few senders acknowledge commits. That of a fenced node remains until its timeout.
do_commits_wait() {
  local id count=0
  for id in "${awaited_senders[@]}"; do
    is_listed "${sender_name[$id]}" "${lost_nodes[*]}" || ((++count))
  done
  ((count < $(required_standbys "$synchronous_names")))
}

# A standby whose instance runs gets some seconds to connect.
is_time_to_leave() {
  local running
  if [[ $waiting = never ]] || ! do_commits_wait; then
    [[ ! -e $run/unacknowledged ]] || rm -f "$run/unacknowledged"
    return 1
  fi
  [[ -e $run/unacknowledged ]] || touch "$run/unacknowledged"
  is_older "$run/unacknowledged" "$continue_alone_after" || { running=$(running_nodes) && [[ $running = "$this_node" ]]; }
}

# Succeeds if enough standbys have nearly caught up, and the administrator's setting names them.
is_time_to_return() {
  local names node count=0
  ((${#streaming_nodes[@]} > 0)) || return
  names=$(query "SELECT setting FROM pg_file_settings WHERE lower(name) = 'synchronous_standby_names'
    AND sourcefile NOT LIKE '%/${alone_file##*/}' ORDER BY seqno DESC LIMIT 1") || return
  [[ -n $names ]] || return 0
  for node in "${streaming_nodes[@]}"; do
    if is_synchronous_name "$node" "$names" && ((sender_lag[${sender_of[$node]}] <= MAX_RETURN_LAG)); then ((++count)); fi
  done
  ((count >= $(required_standbys "$names")))
}

# The record is written even if it has these marks, because its new version rejects a delayed write that would lift them.
leave() {
  : >"$run/synchronous"
  write_record "${other_nodes[*]}" || return
  note_marks
  rm -f "$run/unacknowledged"
  log "no standby acknowledges commits, so the primary continues alone"
  stop_waiting
}

# has_caught_up NODE: succeeds if the primary is no longer alone, and the standby has all that it committed then.
has_caught_up() { [[ $waiting = @(never|confirmed) ]] && is_listed "$1" "${streaming_nodes[*]}" && has_passed_barrier "${sender_of[$1]}"; }

# Prints the nodes that must be marked now. Without the parameter, the marks only remain until their nodes have caught up.
find_marks() {
  local node marked=()
  for node in "${other_nodes[@]}"; do
    if may_continue_alone || [[ $waiting = suspended ]]; then
      is_listed "$node" "${synchronous_nodes[*]}" || marked+=("$node")
    elif is_listed "$node" "$marks" && ! has_caught_up "$node"; then
      marked+=("$node")
    fi
  done
  echo "${marked[*]}"
}

# has_marks NODES: succeeds if the record has exactly these.
has_marks() {
  local node
  for node in $1; do is_listed "$node" "$marks" || return; done
  for node in $marks; do is_listed "$node" "$1" || return; done
}

note_marks() { echo "$marks" >"$run/marks"; }

update_record() {
  local wanted
  wanted=$(find_marks)
  if [[ $version = "$NO_RECORD" ]]; then
    if may_continue_alone && ((${#synchronous_nodes[@]} > 0 && ${#lost_nodes[@]} == 0)); then write_record "$wanted" 2>/dev/null; fi
  elif [[ -z $wanted ]] && ! may_continue_alone; then
    call_record --if-version "$version" --delete >/dev/null && version=$NO_RECORD marks=''
  else
    has_marks "$wanted" || write_record "$wanted"
  fi
}

# Takes the next step of leaving or returning, and sets `marks` to the nodes that remain marked.
keep_record() {
  read_record || return 0
  require_undeposed || return
  if [[ $version = "$NO_RECORD" ]] || ! may_continue_alone; then
    restore_waiting
    update_record
  elif [[ $waiting = suspended ]]; then
    # An operator may have removed a mark, or the line in postgresql.conf.
    if ! update_record || is_time_to_return; then
      restore_waiting
    elif [[ -n $synchronous_names ]]; then
      stop_waiting
    fi
  elif is_time_to_leave; then
    leave
  else
    update_record
  fi
  note_marks
}

# Before a promotion, the other nodes stop being eligible. A deposed primary can then no longer change the record.
record_promotion() {
  local former=$marks
  if [[ $version != "$NO_RECORD" && -n $version ]]; then
    write_record "$1" && echo "$version $former" >"$run/former-marks"
  fi
}

# No client has reached a server whose promotion has failed, so the other nodes lack nothing. Any later write has changed the version.
undo_recorded_promotion() {
  local -x DROVER_TOOL_TIMEOUT=3
  local former
  { read -r version former <"$run/former-marks"; } 2>/dev/null || return 0
  write_record "$former" && rm -f "$run/former-marks"
}
