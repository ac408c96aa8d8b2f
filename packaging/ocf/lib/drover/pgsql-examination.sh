# Finds what would prevent a start, a promotion or a repair. The cluster asks each node regularly, by the action `validate-all` of
# the agent pgsql-rejoin. Nothing is changed.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The seconds for which scores may be missing without a report, as during an election.
UNSCORED_GRACE=5
# The seconds for which a sender may be unverified without a report, as after each reconnection.
STRANGER_GRACE=15
MAX_LISTED_REPAIRS=3
# A busy primary always has a few files to archive.
MAX_UNREPORTED_BACKLOG=4

# Reports a problem that does not affect a failover. `notices` is the agent's standard output.
notice() { echo "drover-notice:$1" >&"$notices"; }
# These two are for a primary: nothing may be switched away from it, or it serves no writes.
report_obstacle() { echo "drover-switchover-obstacle:$1" >&"$notices"; }
report_outage() { echo "drover-outage:$1" >&"$notices"; }

# Each of the following `find_…` functions prints its problem, or nothing.
find_full_disk() {
  local free mount needed=$((2 * ${segment_bytes:-16777216})) inodes free_inodes
  while read -r free inodes free_inodes mount; do
    if ((free < needed)); then
      echo "the disk at $mount is full ($((free / 1048576)) MB are free); make room, but delete nothing in pg_wal"
      return
    elif [[ $inodes = [1-9]* && $free_inodes = 0 ]]; then
      echo "the disk at $mount is full (no inode is free); make room, but delete nothing in pg_wal"
      return
    fi
  done < <(df -B1 --output=avail,itotal,iavail,target "$datadir" "$datadir/pg_wal/" "$datadir"/pg_tblspc/*/ 2>/dev/null | tail -n +2)
}

find_invalid_setting() {
  local output
  output=$(configured_value port 2>&1) && return
  echo "PostgreSQL cannot start with its configuration; correct it: $(sed -E 's/^.*(LOG|FATAL|DETAIL|HINT): +//' <<<"$output" | paste -sd ';' | sed 's/;/; /g')"
}

find_other_server() {
  local id directory
  ! find_postmaster && { read -r id && read -r directory; } 2>/dev/null <"$pghost/.s.PGSQL.$pgport.lock" && is_postgres "$id" &&
    echo "the server of $directory uses port $pgport; stop it, or give it another port"
}

# Only a start reads these files, so a mistake in them does not disturb a running server.
find_invalid_file() {
  is_ready || return
  query "SELECT format('line %s of %s is invalid (%s), so PostgreSQL cannot start; correct it', line_number, current_setting('hba_file'), error)
      FROM pg_hba_file_rules WHERE error IS NOT NULL LIMIT 1" \
    "SELECT format('the library %s of shared_preload_libraries is missing, so PostgreSQL cannot start; install it', library)
      FROM (SELECT setting FROM pg_file_settings WHERE name = 'shared_preload_libraries' ORDER BY seqno DESC LIMIT 1) AS configured,
        regexp_split_to_table(configured.setting, '[\", ]+') AS library, pg_config
      WHERE pg_config.name = 'PKGLIBDIR' AND library ~ '^[\\w-]+$' AND current_setting('dynamic_library_path') = '\$libdir'
        AND pg_stat_file(pg_config.setting || '/' || library || '.so', true) IS NULL LIMIT 1" 2>/dev/null
}

find_refused_login() {
  local output
  output=$(query SELECT 2>&1)
  (($? == NO_CONNECTION)) && is_ready && echo "$system_user cannot log in locally without a prompt, which the agent needs: $output"
}

find_missing_scores() {
  is_older "$run/unscored" "$UNSCORED_GRACE" &&
    echo "the promotion scores are not up to date, so an outdated standby could be promoted: $(<"$run/unscored")"
}

find_strange_sender() {
  [[ -e $run/strangers && ! -e $datadir/standby.signal ]] || return
  if [[ $(<"$run/strangers") = several* ]] || is_older "$run/strangers" "$STRANGER_GRACE"; then cat "$run/strangers"; fi
}

find_weakness_as_primary() {
  local nodes problem
  has_wal_receiver && nodes=$(DROVER_TOOL_TIMEOUT=1 other_nodes) || return
  # shellcheck disable=SC2086 # one word for each node
  problem=$(as_owner timeout 4 "$library/pgsql-swap" lead $nodes) && [[ -n $problem ]] && echo "then $problem"
}

find_obstacle_to_repair() {
  local reason role=primary
  [[ ! -e $datadir/standby.signal ]] || role=standby
  reason=$(as_owner timeout 4 "$library/pgsql-repair" check "$role")
  case $? in
    "$DONE") [[ -z $reason ]] || notice "$reason" ;;
    "$IMPOSSIBLE" | "$STUCK" | "$HINDERED") echo "a rejoin would fail: $reason" ;;
  esac
}

find_lack_of_room() {
  local size reason repairs=$repairs
  [[ -d $repairs ]] || repairs=${repairs%/*}
  size=$(query "$COPY_MEGABYTES" 2>/dev/null) && [[ $size =~ ^[0-9]+$ ]] || return
  reason=$(require_room "$size") || echo "a rejoin would fail if it cannot rewind: $reason"
}

# first_problem FUNCTION…: prints the first problem that one of them finds, or fails.
first_problem() {
  local finder problem
  for finder; do
    problem=$("$finder")
    [[ -n $problem ]] || continue
    echo "${problem%%$'\n'*}"
    return 0
  done
  return 1
}

# fail_with_cause CODE REASON
fail_with_cause() {
  fail "$1" "$2; $(first_problem find_{full_disk,other_server,invalid_setting,fatal_message,unusable_file} || echo "read PostgreSQL's log")"
}

report_discarded_commits() {
  local file directory count listed=0
  for file in "$repairs"/timeline-*/commits; do
    directory=${file%/*}
    [[ -e $directory/completed || -e $directory/abandoned || $marker -ef $directory ]] || continue
    count=$(as_owner head -n 1 "$file") || continue
    ((++listed > MAX_LISTED_REPAIRS)) ||
      notice "a rejoin has set aside $count that the primary lacks; check $directory, and remove it once the standby streams"
  done
  ((listed <= MAX_LISTED_REPAIRS)) || notice "further directories in $repairs with commits that were set aside: $((listed - MAX_LISTED_REPAIRS))"
}

report_autostart() {
  ! starts_by_itself || notice "Debian can start this database outside the cluster; run \`echo manual >$pgdata/start.conf\`"
}

report_backlog() {
  local files
  if has_unarchived_files; then
    files=("$unarchived"/[0-9A-F]*)
    if [[ -e $run/archive-failed ]]; then
      notice "archive_command fails for the ${#files[@]} WAL files in $unarchived, which this node wrote as the primary; read its log, or archive and remove them"
    else
      notice "${#files[@]} WAL files that this node wrote as the primary are still being archived from $unarchived"
    fi
  fi
  has_backlog && ((${#backlog[@]} > MAX_UNREPORTED_BACKLOG)) || return 0
  if [[ -z $(configured_value archive_library 2>/dev/null) ]]; then
    notice "${#backlog[@]} WAL files are not archived yet; check archive_command, because a loss of this machine would leave a gap in the archive"
  else
    report_obstacle "${#backlog[@]} WAL files are not archived yet, and the shutdown would wait for them; check archive_library"
  fi
}

examine_primary() {
  local answer id node problem
  answer=$(query "${SURVEY[@]}" 2>/dev/null) && [[ -n $answer ]] || return 0
  read_survey "$answer"
  report_durability
  for id in "${standby_senders[@]}"; do
    [[ ${sender_address[$id]} != local ]] || continue
    node=$(node_named "${sender_name[$id]}") || continue
    problem=$(as_owner timeout 7 "$library/pgsql-swap" follow "$node" "${sender_address[$id]}") && [[ -n $problem ]] &&
      report_obstacle "the primary could not follow $node as a standby: $problem" &
  done
  wait
}

validate() {
  local problem notices query_timeout=2
  exec {notices}>&1
  this_node=${this_node:-$("$tools/crm_node" -n)}
  report_discarded_commits
  report_backlog
  report_autostart
  check_parameters
  # The attribute of the rejoin already prevents a promotion.
  ! is_marked && ! is_rejoining || return "$SUCCESS"
  has_data || fail "$ERROR" "$missing"
  read_control || read_control || fail "$ERROR" "$DAMAGED_CONTROL_FILE"
  if [[ -e $datadir/standby.signal ]]; then examine_standby; else examine_primary; fi
  if problem=$(first_problem find_{full_disk,other_server,invalid_setting,refused_login,missing_scores,strange_sender,invalid_file,unusable_file}); then
    fail "$ERROR" "$problem"
  elif problem=$(first_problem find_{obstacle_to_repair,weakness_as_primary,weakness_when_alone,lack_of_room}); then
    fail "$ERROR" "a promotion may still work, but $problem"
  fi
  return "$SUCCESS"
}
