# What the agent pgsql-rejoin asks the cluster, and stores in it.
#
# Only the promoted instance scores other nodes: a current standby gets STANDBY_SCORE, and any other node OUTDATED_SCORE. The
# other instances can only lower their own score. In a new cluster, the data of a primary gets FIRST_SCORE. A negative score holds even
# against a constraint, unless the standby has all WAL of the last primary. A promotion is complete only when its scores are stored.
# Any other one is "stray": that server fails its monitor, takes no part in comparisons of WAL, and is repaired.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The last primary keeps its score until another instance is promoted.
PRIMARY_SCORE=1001 STANDBY_SCORE=1000 FIRST_SCORE=1 OUTDATED_SCORE=-1000

set_attribute() { "$tools/attrd_updater" -n "$resource-$1" -U "$2"; }
# set_score SCORE [NODE]
set_score() { "$tools/crm_master" --lifetime forever --quiet --node "${2:-$this_node}" --update "$1"; }
# score_of NODE: prints `none` if the node has no score. Fails if the cluster does not answer.
score_of() { "$tools/crm_master" --lifetime forever --quiet --node "$1" --get-value --default none; }
is_last_primary() { [[ $(score_of "$1") = "$PRIMARY_SCORE" ]]; }
is_outdated() { [[ $(score_of "$1") = -* ]]; }

# If a negative score has risen although the standby has not streamed since, an operator has raised it.
note_outdated() { touch "$run/outdated"; }
outdate_itself() { set_score "$OUTDATED_SCORE" && note_outdated; }
is_chosen_by_operator() { [[ -e $run/outdated && $(score_of "$this_node") = [0-9+I]* ]]; }

has_leader() { [[ $("$tools/crm_node" -q) = 1 ]]; }
other_nodes() { "$tools/crm_node" -l | awk -v own="$this_node" '$2 != own { print $2 }'; }

is_last_primary_elsewhere() {
  local node
  for node in $(other_nodes); do
    ! is_last_primary "$node" || return 0
  done
  return 1
}

# Lets a new cluster promote the data of a primary.
take_first_score() { [[ $(score_of "$this_node") != none ]] || is_last_primary_elsewhere || set_score "$FIRST_SCORE"; }

promoted_nodes() { "$tools/crm_resource" -W -r "$resource" 2>/dev/null | awk '$NF ~ /^(Promoted|Master)$/ { print $(NF - 1) }'; }

# Prints the nodes on which an instance runs, in one line.
running_nodes() {
  "$tools/crm_resource" -W -r "$resource" 2>/dev/null | sed -n 's/.* is running on: \([^ ]*\).*/\1/p' | paste -sd ' '
}

# report_progress TEXT: `status` shows it after the name of the instance.
report_progress() {
  [[ -e $run/progress && $(<"$run/progress") = "$1" ]] && return
  log "$resource $1"
  DROVER_TOOL_TIMEOUT=2 "$tools/attrd_updater" --private -n "progress-$resource" -U "${1//[[:cntrl:]]/ }" && echo "$1" >"$run/progress"
}

end_progress() {
  [[ -e $run/progress ]] || return 0
  DROVER_TOOL_TIMEOUT=2 "$tools/attrd_updater" --private -n "progress-$resource" -D && rm -f "$run/progress"
}

# Prints the other node on which the cluster has promoted an instance, or fails.
promoted_elsewhere() {
  promoted_nodes | awk -v own="$this_node" '$1 != own { node = $1; count++ } END { if (count != 1) exit 1; print node }'
}

# ask NAME COMMAND…: begins a request in the background, because the clients of a promotion would wait for each one in turn.
declare -A requests=()
ask() {
  local request
  exec {request}< <("${@:2}" && printf '\0')
  requests[$1]=$request
}
# receive NAME VARIABLE: sets the variable to the answer. Fails if the command has failed.
receive() { read -r -d '' -u "${requests[$1]}" "$2"; }

# await_all ID…: waits for these background commands, and fails if one of them has failed.
await_all() {
  local id code=0
  for id; do wait "$id" || code=1; done
  return "$code"
}

# A pair without a leader cannot lower the score of a standby. So a standby notes until when its score can be trusted: a time, or
# `start` if the cluster has stopped it. A reboot ends the trust.
renew_trust() { echo $(($(now) + max_silence + ${OCF_RESKEY_CRM_meta_interval:-0} / 1000)) >"$run/trusted-until"; }
is_trusted() {
  local limit
  { read -r limit <"$run/trusted-until"; } 2>/dev/null && { [[ $limit = start ]] || (($(now) <= limit)); }
}

end_trust() { rm -f "$run/trusted-until"; }

# A node that cannot fence, or be fenced, may itself be the one that is cut off.
has_fencing_failed_since_stream() {
  local failed_at
  [[ -e $run/streamed-at ]] && failed_at=$("$tools/crm_node" --last-failed-fencing 2>/dev/null) && ((failed_at > $(<"$run/streamed-at")))
}

note_streaming() {
  now >"$run/streamed-at"
  renew_trust
  rm -f "$run"/{outdated,stuck}
  ! is_ready || end_progress
}

# A demotion ends the commits at once, but its shutdown or crash recovery can take long.
is_primary_being_demoted() { "$tools/crm_mon" -1 --output-as=xml | grep -E "<resource id=\"$resource(:[0-9]+)?\" .* role=\"Demoting\"" >/dev/null; }

# A standby misses nothing while the cluster knows that there is no primary.
is_trusted_without_primary() {
  local -x DROVER_TOOL_TIMEOUT=1
  local promoted
  is_trusted && has_leader 2>/dev/null && promoted=$(promoted_nodes) && { [[ -z $promoted ]] || is_primary_being_demoted; }
}
