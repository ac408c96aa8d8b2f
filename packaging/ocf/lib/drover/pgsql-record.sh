# The cluster's record of the data that may be promoted, for the agent pgsql-rejoin.
#
# It marks the nodes that are not eligible, and changes only if a write names its present version. The version contains a note in
# brackets. The cluster itself writes the notes `void` and `accepted`, release 0.7.0 writes none, and this agent writes these fields:
#
#   primary              the node that was promoted last
#   state                `promoting` until its first monitor, then `running`, and `final` once the position is the end of its WAL
#   mode                 `synchronous` or `strict`
#   naming               `drawn` if the standbys have the names of their runs (pgsql-runs.sh), or else `fixed`
#   identity             the database's system identifier
#   timeline, position   the least that promoted data must have
#   history              `forked` from an operator's acceptance of data until no node is marked
#   runs                 the runs of standbys, of which at least one has each acknowledged commit
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

MARK_ATTRIBUTE=ineligible-$resource
NOTE_FIELDS=(primary state mode naming identity timeline position history runs)
ACCEPT_COMMAND="drover resource accept-data $resource"

version='' marks='' note='' record_kind=unknown
declare -A record=()

call_record() { "$tools/drover_eligibility" -r "$resource" "$@"; }

# has_flag paused|resumed|released: the cluster has written the present version in a maintenance, after one, or to end a wait.
has_flag() { [[ ${version%%\[*} = *-$1-* ]]; }
was_unmonitored() { has_flag paused || has_flag resumed; }

# Sets `record_kind` to none, plain, void, accepted or full.
read_note() {
  local values index
  note=''
  [[ ! $version =~ \[(.*)\] ]] || note=${BASH_REMATCH[1]}
  case $version/$note in
    /*) record_kind=unknown ;;
    none/*) record_kind=none ;;
    */) record_kind=plain ;;
    */void | */accepted) record_kind=$note ;;
    *) record_kind=full ;;
  esac
  values=()
  [[ $record_kind != full ]] || IFS=, read -ra values <<<"$note"
  for index in "${!NOTE_FIELDS[@]}"; do record[${NOTE_FIELDS[index]}]=${values[index]-}; done
  record[runs]=${record[runs]//+/ }
  # The primary may have acknowledged commits meanwhile that no standby has.
  if [[ $record_kind = full ]] && { was_unmonitored || has_flag released; }; then record[state]=running record[runs]=''; fi
}
read_note

# Sets `version`, `record`, and `marks` to the nodes that are not eligible.
read_record() {
  local answer code=0
  answer=$(call_record --query 2>/dev/null) || code=$?
  ((code == 0)) || answer=''
  read -r version marks <<<"$answer"
  read_note
  return "$code"
}

has_record() { [[ $record_kind != @(none|unknown) ]]; }
is_recorded_primary() { [[ ${record[primary]} = "$this_node" ]]; }
is_accepted() { [[ $record_kind = accepted ]] && ! is_listed "$this_node" "$marks"; }

# is_given_up NODE: its positions may be those of another history.
is_given_up() { [[ ${record[history]} = forked && $1 != "${record[primary]}" ]] && is_listed "$1" "$marks"; }
note_fork() { [[ $record_kind != accepted ]] || record[history]=forked; }

# Prints the note for the fields of `record`.
format_note() {
  local field text=''
  for field in "${NOTE_FIELDS[@]}"; do text+=,${record[$field]// /+}; done
  echo "${text#,}"
}

# write_record NODES [NOTE]: marks exactly these nodes.
write_record() {
  local next
  next=$(call_record --if-version "$version" --ineligible "$1" --note "${2-$(format_note)}") || return
  version=$next marks=$1
  read_note
}

delete_record() {
  call_record --if-version "$version" --delete >/dev/null || return
  version=none marks=''
  read_note
}

# has_marks NODES: succeeds if the record has exactly these.
has_marks() {
  local node
  for node in $1; do is_listed "$node" "$marks" || return; done
  for node in $marks; do is_listed "$node" "$1" || return; done
}

mark_of() { "$tools/crm_attribute" --lifetime forever --quiet --node "$1" --name "$MARK_ATTRIBUTE" --query --default eligible; }

# Also succeeds if the cluster does not answer.
is_recorded_as_ineligible() { [[ $(mark_of "$1") != eligible ]]; }

# describe_as_primary STATE: fills `record` for this node with the data at `timeline` and `position`. Its first monitor corrects the mode.
describe_as_primary() {
  record[primary]=$this_node record[state]=$1 record[runs]=''
  record[identity]=${control[Database system identifier]} record[timeline]=$timeline record[position]=$position
  note_fork
  [[ $record_kind != full ]] || return 0
  record[mode]=strict record[naming]=fixed
  ! has_drawn_names || record[naming]=drawn
}

# Before a promotion, the other nodes stop being eligible. A deposed primary can then no longer change the record.
record_promotion() {
  local former_note=$note former_marks=$marks
  has_record || return 0
  [[ $record_kind != full ]] || former_note=$(format_note)
  if is_parked; then read_wal_end; else read_control && read_position; fi || return
  describe_as_primary promoting
  write_record "$1" && printf '%s\n' "$version" "$former_note" "$former_marks" >"$run/former-record"
}

# No client has reached a server whose promotion has failed, so the other nodes lack nothing. Any later write has changed the version.
undo_recorded_promotion() {
  local -x DROVER_TOOL_TIMEOUT=3
  local former
  { mapfile -t former <"$run/former-record"; } 2>/dev/null || return 0
  version=${former[0]}
  write_record "${former[2]}" "${former[1]}" && rm -f "$run/former-record"
}
