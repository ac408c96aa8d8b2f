# The runs of a standby, for the agent pgsql-rejoin. A run is one process of the server, and has a random id. The data of a stopped
# server can be replaced, so the primary confirms a run, not a node.
#
# With drawn names, the standby's application_name contains that id, and the primary waits for no other name. The id is only in
# /run, so a copy of the standby's disk cannot acknowledge commits.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# Its value is the id and the application_name.
RUN_ATTRIBUTE=$resource-run
# The id of a standby whose agent is of release 0.7.0.
NO_RUN=-

run_of() { DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private --quiet --query --node "$1" -n "$RUN_ATTRIBUTE"; }
publish_run() { DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private -n "$RUN_ATTRIBUTE" -U "$1"; }

# Sets `process` to the id and the start time of the server.
identify_process() {
  local lines
  find_postmaster && { mapfile -t lines <"$datadir/postmaster.pid"; } 2>/dev/null && process=$postmaster-${lines[2]-}
}

draw_run() {
  read -r -n 8 run_id </proc/sys/kernel/random/uuid
  echo "$run_id" >"$run/run"
}

# Sets `run_id`, and fails unless it is that of the running server. The first server that is seen gets an id that was drawn for it.
find_own_run() {
  local process owner
  identify_process && { read -r run_id owner <"$run/run"; } 2>/dev/null || return
  [[ -n $owner ]] || echo "$run_id $process" >"$run/run"
  [[ ${owner:-$process} = "$process" ]]
}

drawn_name() { echo "${this_node:0:MAX_NAME_LENGTH - 9}-$run_id"; }

# A later application_name replaces the node's name, by which a repair still recognizes this server as its source.
# draw_name CONNECTION: fails if that is not this node's own.
draw_name() { has_drawn_names && is_listed "application_name=$this_node" "$1" && override primary_conninfo "$1 application_name=$(drawn_name)"; }

has_fixed_connection() { [[ $start_opts = *primary_conninfo* ]] || grep -qsi '^\s*primary_conninfo' "$datadir/postgresql.auto.conf"; }

# For a server that has stopped. In a switchover, the new primary learns the name before this server starts.
begin_run() {
  local run_id name=$this_node
  override primary_conninfo
  draw_run
  if has_drawn_names && ! has_fixed_connection && draw_name "$(configured_value primary_conninfo 2>/dev/null)"; then name=$(drawn_name); fi
  publish_run "$run_id $name" 2>/dev/null
}

end_run() {
  override primary_conninfo
  rm -f "$run/run"
  DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private -n "$RUN_ATTRIBUTE" -D 2>/dev/null
}

# The name in use, whether the files are usable, and the administrator's connection if only the files set it.
STANDBY_NAME="SELECT coalesce(substring(setting FROM '.*application_name=([^ ]+)'), '-'), NOT $ARE_FILES_REJECTED,
    CASE WHEN NOT ($IS_OVERRIDDEN) THEN $OWN_SETTING END FROM pg_settings WHERE name = 'primary_conninfo'"

# Brings the name of a running standby in line with the record and the administrator's files. Sets `name` to the one in use.
keep_name() {
  local answer are_files_usable connection wanted=$this_node
  answer=$(query "$STANDBY_NAME" 2>/dev/null) || return
  read -r name are_files_usable connection <<<"$answer"
  [[ $are_files_usable = t ]] || return 0
  if draw_name "$connection"; then wanted=$(drawn_name); else override primary_conninfo; fi
  [[ $name != "$wanted" ]] || return 0
  [[ $wanted = "$this_node" ]] || include_overrides
  sleep 0.2
  answer=$(query "$STANDBY_NAME" 2>/dev/null) && name=${answer%% *}
}

# The monitor of a standby. Somebody else may have restarted its server, and a daemon that restarts forgets the attribute.
keep_run() {
  local run_id name=$this_node
  DROVER_TOOL_TIMEOUT=1 read_record || return
  note_naming
  close_server
  find_own_run || { draw_run && find_own_run; } || return
  if has_drawn_names || has_override primary_conninfo; then keep_name || return; fi
  [[ $(run_of "$this_node") = "$run_id $name" ]] || publish_run "$run_id $name"
}

# What the primary knows about the standby of each other node.
declare -A run_on=() name_on=()

# has_sender_named NAME SENDERS…
has_sender_named() {
  local id
  for id in "${@:2}"; do
    [[ ${sender_name[$id]} != "${1:0:MAX_NAME_LENGTH}" ]] || return 0
  done
  return 1
}

# learn_run NODE: sets `run_on` and `name_on`. Fails if the node has begun another run.
learn_run() {
  local former id name published
  { read -r former name <"$run/run-on-$1"; } 2>/dev/null || former=$NO_RUN name=$1
  id=$former
  published=$(run_of "$1" 2>/dev/null)
  if [[ $published =~ ^([0-9a-f]+)\ ([^\"\'\ ]+)$ ]]; then
    id=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]}
  elif ! has_sender_named "$name" "${standby_senders[@]}" && has_sender_named "$1" "${standby_senders[@]}"; then
    id=$NO_RUN name=$1
  fi
  run_on[$1]=$id name_on[$1]=${name:0:MAX_NAME_LENGTH}
  echo "$id $name" >"$run/run-on-$1"
  [[ $former = @("$id"|"$NO_RUN") ]]
}

# node_named NAME: prints the node whose standby has that name.
node_named() {
  local file name
  for file in "$run"/run-on-*; do
    if { read -r _ name <"$file"; } 2>/dev/null && [[ ${name:0:MAX_NAME_LENGTH} = "$1" ]]; then
      echo "${file##*/run-on-}"
      return
    fi
  done
  return 1
}
