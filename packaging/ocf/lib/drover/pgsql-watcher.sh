# The background job of a synchronous primary, for the agent pgsql-rejoin. It reports commits that wait, and ends their wait when an
# operator has recorded that. It needs no connection, and also runs in a maintenance, when there are no monitors.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

OUTAGE_ATTRIBUTE=outage-$resource
WATCH_INTERVAL=2
# In a maintenance, an operator may start the server again within so many seconds.
MAX_WATCH_WITHOUT_SERVER=86400
COMMITS_WAIT='commits wait for a synchronous standby'

start_watcher() { ! has_record || start_job watcher watch_commits; }

# Reads what `find_obstacle_to_leaving` needs, if the server answers.
describe_outage() {
  local obstacle
  read_survey "$(query_timeout=1 query "${SURVEY[@]}" 2>/dev/null)"
  obstacle=$(find_obstacle_to_leaving)
  echo "$COMMITS_WAIT${obstacle:+, and Drover cannot end that, because $obstacle}"
}

# A daemon that restarts forgets the attribute.
publish_outage() {
  local text
  text=$(describe_outage)
  touch "$run/outage"
  [[ $("$tools/attrd_updater" --private --quiet --query -n "$OUTAGE_ATTRIBUTE") = "$text" ]] ||
    "$tools/attrd_updater" --private -n "$OUTAGE_ATTRIBUTE" -U "$text"
}

withdraw_outage() {
  [[ -e $run/outage ]] || return 0
  DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private -n "$OUTAGE_ATTRIBUTE" -D && rm -f "$run/outage"
}

end_watcher() {
  end_job watcher
  end_job confirmer
  withdraw_outage
}

# The lock keeps a monitor from making a standby eligible in between.
leave_if_released() (
  exec {lock}<"$run"
  flock -n "$lock" && read_record && has_flag released && { [[ $record_kind != full ]] || is_recorded_primary; } &&
    read_membership && are_others_marked || exit 0
  log "an operator has ended the wait, so the primary continues alone"
  : >"$run/synchronous"
  stop_waiting && include_overrides
)

# The title of a session names the position for which its commit waits.
list_waiting_commits() { pgrep -a -P "$postmaster" -f '^postgres: .* waiting for [0-9A-F]+/[0-9A-F]+'; }

# Ends when the agent is replaced. The next monitor then starts the job of that release.
watch_commits() {
  local -x DROVER_TOOL_TIMEOUT=2
  local agent earlier='' present seen_at=$SECONDS
  agent=$(<"$self")
  while [[ -d $run && ! -e $datadir/standby.signal && $(<"$self") = "$agent" ]] && ((SECONDS - seen_at < MAX_WATCH_WITHOUT_SERVER)); do
    present=''
    if find_postmaster; then seen_at=$SECONDS present=$(list_waiting_commits); fi
    if [[ -n $present && -n $earlier ]] && grep -qxFf <(echo "$earlier") <<<"$present"; then
      is_alone || leave_if_released
      publish_outage 2>/dev/null
    else
      is_alone || ! find_postmaster || [[ -n $(wal_senders streaming) ]] || leave_if_released
      withdraw_outage 2>/dev/null
    fi
    earlier=$present
    sleep "$WATCH_INTERVAL"
  done
  withdraw_outage
}
