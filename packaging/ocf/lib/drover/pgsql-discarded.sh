# Finds the commits that a repair would discard, for pgsql-repair. It needs the histories that `has_diverged` has read.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# An operator creates this file to allow one repair of a synchronous standby.
permission=$repairs/overwrite

# Prints the timeline, start and end of each part of the local history that the primary does not share.
list_own_spans() {
  local own end theirs start=0 is_shared=yes
  while read -r own end; do
    [[ -n $own ]] || continue
    end=$(to_number "$end")
    if [[ -n $is_shared ]]; then
      theirs=$(end_of_timeline "$own" <<<"$source_history")
      if [[ -n $theirs ]]; then
        theirs=$(to_number "$theirs")
        ((theirs == end)) || is_shared=''
        start=$((theirs < end ? theirs : end))
      else
        # The primary is still on this timeline, or has never been on it.
        is_shared=''
        ((own != source_timeline || own == timeline)) || start=$end
      fi
    fi
    ((start >= end)) || echo "$own ${common_end:-$start} $end"
    start=$end
  done <<<"$own_history"$'\n'"$timeline $(to_lsn "$NO_END")"
}

# count_commits TIMELINE START END: a prepared transaction was acknowledged too, and counts once.
count_commits() {
  dump_wal "$@" -r Transaction |
    awk '/desc: COMMIT / { count++ }
      /desc: PREPARE / { sub(/.* tx: */, ""); prepared[$1 + 0]; count++ }
      /desc: COMMIT_PREPARED / { sub(/.*desc: COMMIT_PREPARED /, ""); if (!(($1 + 0) in prepared)) count++ }
      END { print count + 0 }'
}

# Prints a text such as `3 commits`, or nothing if there are certainly none.
describe_own_commits() {
  local own start end file count=0 bound=''
  [[ -x $bindir/pg_waldump ]] || bound='at least '
  # Within one timeline, only the last WAL file was compared.
  [[ -z $common_end ]] || ((timeline != source_timeline)) || bound='at least '
  while read -r own start end; do
    ((start < position)) || [[ -e $(wal_file "$own" "$start") ]] || continue
    if [[ ! -e $(wal_file "$own" "$start") ]]; then
      bound='at least '
      for file in "$datadir/pg_wal/$(printf %08X "$own")"????????????????; do
        (($(segment_start "$file") > start)) || continue
        start=$(segment_start "$file")
        break
      done
    fi
    ((start >= position)) || [[ $(dump_wal "$own" "$start" "$end" -n 1) = *rmgr:* ]] || bound='at least '
    count=$((count + $(count_commits "$own" "$start" "$end")))
  done < <(list_own_spans)
  case $count in
    0) [[ -z $bound ]] || echo 'an unknown number of commits' ;;
    1) echo "${bound}1 commit" ;;
    *) echo "$bound$count commits" ;;
  esac
}

is_synchronous() {
  local own
  ask_source 'SHOW synchronous_standby_names' replication=true
  [[ -n $answer ]] || ! own=$(configured_value synchronous_standby_names) || [[ -n $own ]]
}

# Sets `commits`. Returns unless clients may have been promised that they are safe, which is not so for those of a former primary.
require_permission() {
  commits=$(describe_own_commits)
  is_crashed_primary || is_stopped_primary || is_former_primary || [[ -e $permission ]] || ! is_synchronous ||
    finish "$IMPOSSIBLE" "this synchronous standby has WAL with ${commits:-no commits} that the primary lacks; save its data," \
      "then allow the rejoin with \`touch $permission\`"
}
