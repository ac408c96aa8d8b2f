# Compares the history of the local data with that of the primary. Read by pgsql-repair. Changes no local file.
# shellcheck shell=bash

# The keepalives end a copy whose source has lost power. Settings of the user come later, and so override these.
connection="dbname=postgres application_name=pgsql-rejoin connect_timeout=5"
connection+=" keepalives_idle=5 keepalives_interval=5 keepalives_count=3 $source"

is_source_up() { "$bindir/pg_isready" -q -d "$connection"; }

# try_source COMMAND [SETTINGS]: sets `answer` to the result, or to the error.
try_source() { answer=$("$bindir/psql" -XAtqw -F ' ' -d "$connection ${2-}" -c "$1" 2>&1); }

# Prints the connection with which this node streams. It may have a password.
stream_connection() {
  read_settings primary_conninfo
  if is_listed "application_name=$this_node" "${configured[primary_conninfo]-}"; then echo "${configured[primary_conninfo]}"; else echo "$source"; fi
}

PASSWORD_VALUE=" *= *('(([^'\\]|\\\\.)*)'|[^[:space:]']*)"
PASSWORD_SETTING="(^|[[:space:]])password$PASSWORD_VALUE"

without_password() {
  local settings=$1 pattern="(ssl)?password$PASSWORD_VALUE"
  while [[ $settings =~ $pattern ]]; do settings=${settings/"${BASH_REMATCH[0]}"/ }; done
  echo "$settings"
}

# try_stream_login [SETTINGS]: logs in as the stream would, and sets `answer`. A password must not be in the list of processes.
try_stream_login() {
  local stream password=''
  stream=$(stream_connection)
  # No variable can pass the passphrase of a key.
  [[ $stream != *sslpassword* ]] || return 0
  # shellcheck disable=SC2001 # an expansion cannot refer to what it has matched
  [[ ! $stream =~ $PASSWORD_SETTING ]] || password=$(sed 's/\\\(.\)/\1/g' <<<"${BASH_REMATCH[3]:-${BASH_REMATCH[2]//\'/}}")
  answer=$(PGPASSWORD=$password "$bindir/psql" -XAtqw -c IDENTIFY_SYSTEM \
    -d "connect_timeout=5 $(without_password "$stream") application_name=pgsql-rejoin replication=true ${1-}" 2>&1)
}

# Like try_source, but it returns only with a result.
ask_source() {
  try_source "$@" && return
  is_source_up || finish "$TRY_LATER" "the primary does not answer at rejoin_source"
  finish "$HINDERED" "the primary rejects the rejoin (${answer%%$'\n'*}); correct the password file or rejoin_source, or the primary's pg_hba.conf or privileges"
}

# Commits that wait for this node can use up the primary's ordinary connections, until this node streams. A fresh copy needs none.
# ask_unless_full COMMAND: sets `answer`. If a synchronous primary accepts only replication, it sets `is_source_full`, and fails.
ask_unless_full() {
  try_source "$1" && return
  if (($? == NO_CONNECTION)) && try_source 'SHOW synchronous_standby_names' replication=true && [[ -n $answer ]]; then
    is_source_full=yes
    return 1
  fi
  ask_source "$1"
}

# Needs only a connection for replication, which a full server still accepts.
identify_source() {
  ask_source IDENTIFY_SYSTEM replication=true
  read -r source_identifier source_timeline source_position _ <<<"$answer"
  source_position=$(to_number "$source_position")
}

# verify_source NODE IDENTIFIER: returns only if the source is the primary on that node, and has that system identifier.
verify_source() {
  ask_unless_full 'SELECT pg_is_in_recovery()' ||
    ask_source 'SHOW transaction_read_only' "replication=true options='-c default_transaction_read_only=off'"
  [[ $answer = @(f|off) ]] && ask_source 'SHOW primary_conninfo' replication=true && is_listed "application_name=$1" "$answer" ||
    finish "$STUCK" "the server at rejoin_source is not the primary on $1; set rejoin_source to the address that follows the primary"
  identify_source
  [[ $source_identifier = "$2" ]] ||
    finish "$IMPOSSIBLE" "$datadir belongs to another database system than the primary on $1; $BY_HAND"
}

# Until its first checkpoint, the control file of a new primary names the old timeline, and pg_rewind would do nothing.
await_checkpoint() {
  local is_current="SELECT timeline_id = $source_timeline FROM pg_control_checkpoint()"
  ask_unless_full "$is_current" && [[ $answer != t ]] || return 0
  "$bindir/psql" -Xqw -d "$connection" -c CHECKPOINT >&2
  ask_source "$is_current"
  [[ $answer = t ]] || finish "$TRY_LATER" "the primary has not completed a checkpoint on timeline $source_timeline yet"
}

# Prints the timeline and the end of each entry in a history file.
history_entries() { awk '$1 ~ /^[0-9]+$/ && $2 ~ /\// { print $1, $2 }'; }

# end_of_timeline TIMELINE: finds it in these entries.
end_of_timeline() { awk -v wanted="$1" '$1 == wanted { print $2 }'; }
# entries_before TIMELINE
entries_before() { awk -v limit="$1" '$1 < limit'; }

read_histories() {
  own_history='' source_history=''
  ((timeline == 1)) || own_history=$(history_entries <"$datadir/pg_wal/$(printf %08X "$timeline").history")
  if ((source_timeline > 1)); then
    ask_source "TIMELINE_HISTORY $source_timeline" replication=true
    source_history=$(history_entries <<<"${answer#* }")
  fi
}

# Succeeds if the primary has WAL of this node that its crash recovery has not found. A rewind cannot know what that WAL has changed.
has_lost_wal() { is_former_primary && ((fork > work_end)) && [[ $integrity = damaged || $work_end != "$wal_end" ]]; }

# find_common_end LIMIT: sets `end` to the position from which the records of the last WAL file before the limit are not the primary's,
# or to the limit. They differ if the primary has lost WAL, and has written other records there. Fails if it does not answer.
find_common_end() {
  local file start content byte
  file=$(wal_file "$timeline" $(($1 - 1))) start=$(segment_start "$file") end=$1
  [[ -e $file ]] && ! is_unused "$file" || return 0
  content="SELECT encode(pg_read_binary_file('pg_wal/' || max(name), 0, $(($1 - start)), true), 'base64')
    FROM pg_ls_waldir() WHERE substr(name, 9) = '${file: -16}'"
  byte=$("$bindir/psql" -XAtqw -d "$connection" -c "$content" | base64 -d | first_difference "$file") || return
  # The header of a record has its checksum, so that is where two records first differ.
  [[ -z $byte ]] || end=$((start + (byte > RECORD_HEADER_BYTES ? byte - RECORD_HEADER_BYTES : 0)))
}

# first_difference FILE: prints the number of the first byte in which the input differs from the file, if any. Reads all input.
first_difference() {
  cmp -l - "$1" 2>/dev/null | head -n 1 | awk '{ print $1 }'
  cat >/dev/null
}

# has_record_from POSITION
has_record_from() { [[ $(dump_wal "$timeline" "$1" "$NO_END" -n 1) = *rmgr:* ]]; }

# Succeeds if this standby has received a record that the primary lacks, whether it has replayed it or not.
has_received_more() {
  local end
  ! is_stopped_primary && ! is_former_primary || return
  if ! find_common_end "$fork"; then
    ask_source SELECT
    finish "$HINDERED" "the user of rejoin_source cannot read the primary's WAL; \`pgsql-setup primary\` grants the privileges"
  fi
  has_record_from "$end" || return
  ((end == fork)) || common_end=$end fork=''
}

# The same on the primary's own timeline, which it keeps if it is recovered or restored by hand. That is rare, whereas a synchronous
# primary without its standby often has no connection left. So the positions suffice if the files cannot be compared.
has_outrun_source() {
  local last end inserted
  last=$(last_record) || return
  last=$((last + RECORD_HEADER_BYTES))
  identify_source
  # A rewind can copy records that the primary has not flushed yet.
  if ((last > source_position)) && inserted=$("$bindir/psql" -XAtqw -d "$connection" -c 'SELECT pg_current_wal_insert_lsn()'); then
    source_position=$(to_number "$inserted")
  fi
  find_common_end $((last < source_position ? last : source_position)) 2>/dev/null
  ((end < last)) || return
  common_end=$end
}

# Succeeds if `timeline` and `position` are not in the primary's history. Sets `fork` to the position from which a rewind must undo
# the WAL of that timeline, or to nothing if a rewind is impossible.
has_diverged() {
  fork='' common_end=''
  read_histories
  if ((timeline > source_timeline)); then
    has_left_recovery ||
      finish "$IMPOSSIBLE" "$datadir is on timeline $timeline, which is newer than the primary's; decide which data to keep, and copy it with pgsql-setup"
    [[ $source_history != "$(entries_before "$source_timeline" <<<"$own_history")" || ${own_history##*$'\n'} != "$source_timeline "* ]] ||
      fork=$(to_number "${own_history##* }")
    return 0
  fi
  [[ $own_history = "$(entries_before "$timeline" <<<"$source_history")" ]] || return 0
  if ((timeline == source_timeline)); then
    # Two servers that were promoted from the same timeline have different timelines with the same number.
    is_crashed_primary || is_stopped_primary || is_former_primary || has_outrun_source
    return
  fi
  fork=$(end_of_timeline "$timeline" <<<"$source_history")
  [[ -n $fork ]] || return 0
  fork=$(to_number "$fork")
  if is_crashed_primary || has_lost_wal; then fork=''; else has_received_more || ((position > fork)); fi
}

source_lacks_position() {
  ask_source "SELECT min(substr(name, 9) COLLATE \"C\") > '$(segment_of "$position")' FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'"
  [[ $answer = t ]]
}

# Prints the replayed position, if the standby has nothing left to replay.
idle_position() {
  query "SELECT pg_last_wal_replay_lsn() FROM pg_stat_activity
    WHERE backend_type = 'startup' AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')" 2>/dev/null
}

# Returns unless the server of primary_conninfo answers, and rejects this standby.
require_stream_login() {
  try_stream_login || ! "$bindir/pg_isready" -q -d "dbname=postgres $(without_password "$(stream_connection)")" ||
    finish "$HINDERED" "the primary rejects the stream (${answer%%$'\n'*}); correct the password file or primary_conninfo, or the primary's pg_hba.conf"
}

# A standby that is not consistent yet answers no query. Only the title of a process shows its progress.
examine_starting_standby() {
  local id file receiver
  # The title names the stream only when WAL has arrived. A receiver that cannot connect exits.
  if receiver=$(processes_titled 'walreceiver *(streaming|$)') && sleep 1 && [[ -e /proc/$receiver/cwd ]]; then
    finish "$HINDERED" "the server receives WAL, but accepts no connections until it is consistent, and older transactions of the primary have ended"
  fi
  require_stream_login
  for id in $(server_processes); do
    file=$(tr '\0' ' ' <"/proc/$id/cmdline" | grep -E ' startup ' | grep -oE '[0-9A-F]{24}') &&
      finish "$STUCK" "the replay does not get past the WAL file $file; read PostgreSQL's log, or $BY_HAND"
  done
  finish "$TRY_LATER" "the server is starting"
}

# compare NODE
compare() {
  read_control || finish "$TRY_LATER" "the control file is being written"
  identify_source
  [[ $source_identifier = "${control[Database system identifier]}" ]] || verify_source "$1" "${control[Database system identifier]}"
  read_position
  ! has_diverged || finish "$DIVERGED" "the standby has WAL that the primary lacks"
}

# examine NODE: finds out why the running standby does not stream from the primary on that node.
examine() {
  local replayed
  read_control || finish "$TRY_LATER" "the control file is being written"
  verify_source "$1" "${control[Database system identifier]}"
  is_ready || examine_starting_standby
  replayed=$(idle_position)
  sleep 1
  ! is_streaming || exit "$DONE"
  read_position
  position=$(query 'SELECT pg_last_wal_replay_lsn()') && [[ -n $position ]] || finish "$TRY_LATER" "the standby does not answer"
  position=$(to_number "$position")
  # The control file may be behind the running server, so the repair compares again after the shutdown.
  ! has_diverged || finish "$DIVERGED" "the standby has WAL that the primary lacks"
  [[ -n $replayed && $replayed = "$(idle_position)" ]] || finish "$TRY_LATER" "the standby is replaying WAL"
  ! source_lacks_position || finish "$LACKS_WAL" "the primary has removed WAL that the standby needs"
  require_stream_login
  finish "$STUCK" "the standby does not stream from $replayed on; read PostgreSQL's log, and check primary_conninfo"
}
