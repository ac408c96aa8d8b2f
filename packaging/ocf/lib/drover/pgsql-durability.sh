# The part of an examination that says what the mode of replication costs, for the agent pgsql-rejoin.
# shellcheck shell=bash disable=SC2034,SC2153,SC2154 # the agent's files share their variables

mode_command() { echo "\`drover resource update $resource replication=$1\`"; }

report_asynchronous_mode() {
  [[ -n $replication ]] || notice "replication is asynchronous, so a failover can lose acknowledged commits; run $(mode_command synchronous), \
which restarts nothing, or accept that with replication=asynchronous"
}

report_synchronous_mode() {
  local obstacle
  if obstacle=$(find_obstacle_to_leaving); then
    if [[ -z $synchronous_names ]] && ! is_alone; then
      notice "commits do not wait for a standby, so none is promoted, because $obstacle"
    elif [[ $mode = synchronous || $naming = drawn || -n $replication ]]; then
      notice "the primary cannot change for which standby its commits wait, because $obstacle"
    fi
  fi
  [[ $naming = drawn || -n $replication ]] || notice "synchronous_standby_names has fixed names, so a copy of a standby's disk could \
acknowledge commits that a failover then loses; run $(mode_command "$mode"), which restarts nothing"
  [[ $do_all_commits_wait = t ]] || notice "synchronous_commit is \`off\` or \`local\` for the server, a database or a role, so a failover \
can lose those commits; see the files and pg_db_role_setting"
}

# Needs the survey of the primary.
report_durability() {
  DROVER_TOOL_TIMEOUT=1 read_record
  judge_mode
  [[ -z $continue_alone_after || $mode != @(asynchronous|strict) ]] || notice "continue_alone_after has no effect, because replication is $mode"
  case $mode in
    asynchronous) report_asynchronous_mode ;;
    synchronous | strict) report_synchronous_mode ;;
  esac
  ((${#awaited_senders[@]} < $(required_standbys "$synchronous_names"))) || return 0
  ((${#awaited_senders[@]} > 0)) || report_obstacle "no synchronous standby streams, so none would receive the last WAL; bring one back"
  report_outage "$(describe_outage)"
}

examine_standby() {
  local slots
  if has_drawn_names && [[ $(run_of "$this_node" 2>/dev/null) = *" $this_node" ]] && has_fixed_connection; then
    notice "ALTER SYSTEM or start_opts sets primary_conninfo, so a copy of this disk could acknowledge commits that a failover then loses; \
move it to a configuration file"
  fi
  has_wal_receiver && slots=$(as_owner timeout 4 "$library/pgsql-swap" slots) && [[ -n $slots ]] || return 0
  notice "a failover or switchover to this node would lose the replication slots ${slots// /, }; their consumers then need new ones"
}

find_weakness_when_alone() {
  local is_overridden are_files_usable=t obstacle
  [[ -e $datadir/standby.signal ]] && { [[ -n $continue_alone_after ]] || has_drawn_names; } || return
  is_overridden=$(query "SELECT $IS_OVERRIDDEN FROM pg_settings WHERE name = 'synchronous_standby_names'" 2>/dev/null)
  obstacle=$(find_obstacle_to_leaving) && echo "it could not continue alone then, because $obstacle"
}
