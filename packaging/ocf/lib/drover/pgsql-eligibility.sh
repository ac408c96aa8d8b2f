# Decides by the record whether the local data may be promoted, for the agent pgsql-rejoin.
#
# Data is eligible if its run is in the record. Otherwise it needs the record's least position, and must be that of the last primary,
# or have all its WAL. While there is no primary, the instances publish their positions, and an eligible one lifts its own mark.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# Its value is VERSION IDENTITY TIMELINE POSITION. It counts only while the record has that version.
DATA_ATTRIBUTE=$resource-data

# has_least_position IDENTITY TIMELINE POSITION: a later timeline must be that of the local data.
has_least_position() {
  local end
  [[ $1 = "${record[identity]}" ]] && (($2 >= record[timeline])) || return
  if (($2 == record[timeline])); then
    (($3 >= record[position]))
  else
    end=$(awk -v wanted="${record[timeline]}" '$1 == wanted { print $2 }' "$datadir/pg_wal/$(printf %08X "$2").history" 2>/dev/null)
    [[ -n $end ]] && (($(to_number "$end") >= record[position]))
  fi
}

has_own_least_position() { has_least_position "${control[Database system identifier]}" "$timeline" "$position"; }

# describe_older_data IDENTITY TIMELINE POSITION
describe_older_data() {
  local problem="the data is another database than the one that was promoted last"
  [[ $1 != "${record[identity]}" ]] || problem="the data, at $(to_lsn "$3") on timeline $2, lacks what the last primary had at \
$(to_lsn "${record[position]}") on timeline ${record[timeline]}"
  [[ $1 != "${record[identity]}" ]] || (($2 <= record[timeline])) || problem+=", because its timeline has branched off earlier"
  echo "$problem; bring the newer data back, or accept this data with \`$ACCEPT_COMMAND $this_node\`"
}

publish_data() {
  "$tools/attrd_updater" --private -n "$DATA_ATTRIBUTE" -U "$version ${control[Database system identifier]} $timeline $position"
}

# read_data_of NODE: sets `their_identity`, `their_timeline` and `their_position`.
read_data_of() {
  [[ $("$tools/attrd_updater" --private --quiet --query --node "$1" -n "$DATA_ATTRIBUTE") =~ ^"$version"\ ([0-9]+)\ ([0-9]+)\ ([0-9]+)$ ]] &&
    their_identity=${BASH_REMATCH[1]} their_timeline=${BASH_REMATCH[2]} their_position=${BASH_REMATCH[3]}
}

# After a demotion, whoever has the end of this WAL is eligible. A demotion must also work without a leader, so this may fail.
record_final_position() {
  local -x DROVER_TOOL_TIMEOUT=2
  local timeline position
  read_record && is_recorded_primary && read_position && is_former_primary || return 0
  position=$work_end
  if ((work_end == wal_end)) && has_own_least_position; then
    describe_as_primary final
    write_record "$marks"
  else
    publish_data
  fi
}

# Succeeds if this run is in the record. Another one there may have the only copy of a commit, so it must have been compared.
is_confirmed() {
  local run_id id node compared_runs=()
  [[ ${record[runs]} != "$NO_RUN" ]] || return 0
  find_own_run && is_listed "$run_id" "${record[runs]}" || return
  [[ ${record[runs]} != "$run_id" ]] || return 0
  for node in "${compared[@]}"; do compared_runs+=("$(run_of "$node")"); done
  for id in ${record[runs]}; do
    is_listed "$id" "$run_id $NO_RUN ${compared_runs[*]}" || return
  done
}

# require_eligible_data SCORE NODES: part of a promotion, after the comparisons.
require_eligible_data() {
  if [[ $record_kind != full ]] || is_confirmed; then
    require_recent_data "$1" "$2"
  elif is_chosen_by_operator; then
    return
  elif ! read_control || ! { recall_position || read_wal_end; }; then
    refuse_promotion "the server does not answer as a standby, so its WAL cannot be compared with the record"
  elif ! has_own_least_position; then
    refuse_promotion "$(describe_older_data "${control[Database system identifier]}" "$timeline" "$position")"
  elif ! is_recorded_primary && [[ ${record[state]} != final ]] && ! is_listed "${record[primary]}" "${matched[*]}" && ! has_all_wal_of_primary; then
    refuse_promotion "the last primary has not confirmed this standby since its server has started, or another standby is missing; \
bring ${record[primary]} back, or accept the loss of commits with \`$ACCEPT_COMMAND $this_node\`"
  fi
}

# numeric_score NODE
numeric_score() { if [[ $(score_of "$1") =~ ^-?[0-9]+$ ]]; then echo "${BASH_REMATCH[0]}"; else echo 0; fi; }

# Succeeds if all other nodes have the same database, and none has more of it. Of equal ones, the last primary is preferred.
wins_comparison() {
  local node nodes their_identity their_timeline their_position
  nodes=$(other_nodes) || return
  for node in $nodes; do
    read_data_of "$node" && [[ $their_identity = "${control[Database system identifier]}" ]] || return
    ((their_timeline < timeline || (their_timeline == timeline && their_position <= position))) || return
    ((their_timeline < timeline || their_position < position || $(numeric_score "$node") <= $(numeric_score "$this_node"))) || return
  done
}

is_outrun() {
  local node their_identity their_timeline their_position
  for node in $(other_nodes); do
    ! is_given_up "$node" || continue
    if read_data_of "$node" && [[ $their_identity = "${record[identity]}" ]] && has_more_wal "$node" "$their_timeline" "$their_position"; then
      return 0
    fi
  done
  return 1
}

# Makes the position of the last primary final if this node has it. Data that was set back shows nothing about a marked node.
has_all_wal_of_primary() {
  local their_identity their_timeline their_position
  read_data_of "${record[primary]}" && [[ $their_identity = "${record[identity]}" ]] &&
    ((their_timeline == timeline && their_position <= position)) || return
  ! is_listed "$this_node" "$marks" || has_least_position "$their_identity" "$their_timeline" "$their_position" || return
  record[state]=final record[runs]='' record[timeline]=$timeline record[position]=$position
}

# Among several standbys, one may be marked although commits already wait for it. The one with the most WAL has them all.
has_seen_all_runs() {
  local node compared=() their_identity their_timeline their_position
  is_listed "$this_node" "$marks" && [[ ${record[runs]} = *' '* ]] || return
  for node in $(other_nodes); do
    ! read_data_of "$node" || compared+=("$node")
  done
  is_confirmed && ! is_outrun
}

# Succeeds once the record lets this node be promoted.
prove_eligibility() {
  local node others=()
  if [[ $record_kind = void ]]; then
    wins_comparison || return
    describe_as_primary running
  else
    ! is_given_up "$this_node" && has_own_least_position && ! is_outrun || return
    is_recorded_primary || [[ ${record[state]} = final ]] || has_seen_all_runs || has_all_wal_of_primary || return
  fi
  for node in $marks; do [[ $node = "$this_node" ]] || others+=("$node"); done
  { has_marks "${others[*]}" && [[ $(format_note) = "$note" ]]; } || write_record "${others[*]}"
}

has_low_score() { [[ $(score_of "$this_node") = @(none|-*) ]]; }

# Part of the worker. Does nothing while an instance is promoted.
seek_promotion() {
  local -x DROVER_TOOL_TIMEOUT=2
  local promoted
  read_record && [[ $record_kind = @(full|void|accepted) ]] && has_leader && promoted=$(promoted_nodes) && [[ -z $promoted ]] || return 0
  if [[ $record_kind = accepted ]]; then
    is_accepted || return 0
    ! is_rejoining || end_hold_of_accepted_data
  else
    read_wal_end && { ! has_left_recovery || is_recorded_primary; } && publish_data || return 0
    { is_listed "$this_node" "$marks" || has_low_score; } && prove_eligibility || return 0
    log "there is no primary, and this data has every acknowledged commit"
  fi
  if has_low_score; then
    rm -f "$run/outdated"
    set_score "$STANDBY_SCORE"
  fi
}
