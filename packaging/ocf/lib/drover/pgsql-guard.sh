# The background job of a primary, for the agent pgsql-rejoin. It confirms that commits wait again, which can take longer than a
# monitor. While a node is not eligible, it also watches for a downgrade to an agent that does not know the record.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

has_marked_nodes() { [[ -s $run/marks && -n $(<"$run/marks") ]]; }
start_guard() { if [[ $waiting = unconfirmed ]] || is_alone || has_marked_nodes; then start_job guard guard; fi; }

# It is the checkpointer that turns the waiting on, when it reads the settings between two checkpoints.
confirm_waiting() {
  local token
  { read -r token <"$run/unconfirmed"; } 2>/dev/null && ! is_alone && [[ -n $(query 'SHOW synchronous_standby_names') ]] &&
    query_timeout=3600 query CHECKPOINT CHECKPOINT && echo "$token" >"$run/confirmed"
}

is_agent_replaced() { ! grep -qs 'name="continue_alone_after"' "$library/pgsql-metadata.xml"; }

# change_permanent_attribute NODE NAME OPTION…: the daemon restarts during a downgrade.
change_permanent_attribute() {
  until "$tools/crm_attribute" --lifetime forever --node "$1" --name "$2" "${@:3}"; do
    find_postmaster || exit
    sleep 1
  done
}

# has_flushed NODE POSITION
has_flushed() {
  [[ $(query "SELECT bool_and(flush_lsn >= '$2') FROM pg_stat_replication WHERE application_name = '${1:0:MAX_NAME_LENGTH}'") = t ]]
}

# Completes the return for an agent without the parameter.
# A stored cluster file of release 0.6.0 bans the promotion of a node with the attribute of a rejoin.
hand_over() {
  local node position nodes remaining
  log "the agent was replaced by an earlier one, so commits wait for a standby again"
  restore_waiting
  read -ra nodes <"$run/marks"
  for node in "${nodes[@]}"; do
    change_permanent_attribute "$node" "$resource-rejoin" --update not-eligible
    log "$node cannot be promoted until it has caught up; if this server restarts before that, wait until $node streams, and run" \
      "\`drover attribute unset $node $resource-rejoin\` and \`drover attribute unset $node $MARK_ATTRIBUTE\`"
  done
  until is_waiting_confirmed || [[ -z $(configured_value synchronous_standby_names) ]]; do
    find_postmaster || exit
    confirm_waiting || sleep 1
  done
  position=$(query 'SELECT pg_current_wal_flush_lsn()') || exit
  while ((${#nodes[@]} > 0)) && is_in_production; do
    remaining=()
    for node in "${nodes[@]}"; do
      if has_flushed "$node" "$position"; then
        change_permanent_attribute "$node" "$MARK_ATTRIBUTE" --delete
        change_permanent_attribute "$node" "$resource-rejoin" --delete
      else
        remaining+=("$node")
      fi
    done
    nodes=("${remaining[@]}")
    sleep 1
  done
}

guard() {
  while find_postmaster; do
    if has_marked_nodes && is_agent_replaced && sleep 0.5 && is_agent_replaced; then
      hand_over
      return
    fi
    is_waiting_confirmed || confirm_waiting
    is_alone || has_marked_nodes || return 0
    sleep 0.5
  done
}
