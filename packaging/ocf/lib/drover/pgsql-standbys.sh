# What the primary's monitor finds out about its standbys, for the agent pgsql-rejoin.
#
# A standby is "current" if its sender is verified, streams within maxlag, and has flushed all that another sender may have
# acknowledged. It is "synchronous", whatever its lag, if the primary also waits for it: it then has every acknowledged commit.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The WAL senders of standbys. A backup or pg_receivewal replays nothing, and a logical consumer is connected to a database.
IS_STANDBY="replay_lsn IS NOT NULL AND pid IN (SELECT pid FROM pg_stat_activity WHERE datid IS NULL)"
# PostgreSQL shortens an application_name to this length.
MAX_NAME_LENGTH=63

# The queries of a primary's monitor, for `read_survey`. The time must be read after the senders.
SURVEY=(
  "SELECT 'sender', pid, (extract(epoch FROM backend_start) * 1e6)::bigint, coalesce(host(client_addr), 'local'), $IS_STANDBY,
      state = 'streaming', sync_priority > 0, sync_state IN ('sync', 'quorum'), coalesce(flush_lsn - '0/0', 0),
      coalesce(replay_lsn - '0/0', 0), pg_current_wal_lsn() - coalesce(write_lsn, '0/0'), application_name
    FROM pg_stat_replication WHERE NOT pg_is_in_recovery() AND state IS NOT NULL ORDER BY pid"
  "SELECT 'copy', active_pid, pg_current_wal_lsn() - restart_lsn FROM pg_replication_slots
    WHERE NOT pg_is_in_recovery() AND temporary AND starts_with(slot_name, '$COPY_SLOT_PREFIX') AND restart_lsn IS NOT NULL"
  "SELECT 'data', (pg_control_system()).system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8), pg_current_wal_flush_lsn() - '0/0',
      (pg_control_checkpoint()).checkpoint_lsn - '0/0', (SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep')
    WHERE NOT pg_is_in_recovery()"
  "SELECT 'files', $IS_NEW_DATABASE, $IS_OVERRIDDEN, NOT $ARE_FILES_REJECTED, $OWN_SETTING
    FROM pg_settings WHERE name = 'synchronous_standby_names' AND NOT pg_is_in_recovery()"
  "SELECT 'server', (extract(epoch FROM clock_timestamp()) * 1e6)::bigint,
      current_setting('synchronous_commit') NOT IN ('off', 'local') AND NOT EXISTS (SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
        WHERE setting ~* '^synchronous_commit=(local|off?|f|n|0)'),
      regexp_replace(current_setting('synchronous_standby_names'), '\s', ' ', 'g')
    WHERE NOT pg_is_in_recovery()"
)

declare -A sender_start=() sender_address=() sender_name=() sender_flush=() sender_replay=() sender_lag=() sender_of=() copy_slots=()
# Lists of senders: those of standbys, that have caught up, that could acknowledge a commit, and that the primary waits for.
standby_senders=() streaming_senders=() acknowledging_senders=() awaited_senders=()
# A server that does not answer leaves these as they are. Each condition is t or f.
server_identity='' flush_position=0 waiting_commits=0 is_new_database='' is_overridden='' are_files_usable='' own_names=''

# read_survey ANSWER: fills these variables. Also sets `server_time`, `synchronous_names`, and `do_all_commits_wait` to t or f.
read_survey() {
  local kind fields id start address is_standby is_streaming can_acknowledge is_awaited flush replay lag name
  while read -r kind fields; do
    case $kind in
      sender)
        read -r id start address is_standby is_streaming can_acknowledge is_awaited flush replay lag name <<<"$fields"
        sender_start[$id]=$start sender_address[$id]=$address sender_name[$id]=$name
        sender_flush[$id]=$flush sender_replay[$id]=$replay sender_lag[$id]=$lag
        [[ $is_standby = f ]] || standby_senders+=("$id")
        [[ $is_streaming = f ]] || streaming_senders+=("$id")
        [[ $can_acknowledge = f ]] || acknowledging_senders+=("$id")
        [[ $is_awaited = f ]] || awaited_senders+=("$id")
        ;;
      copy) copy_slots[${fields% *}]=${fields#* } ;;
      data)
        read -r server_identity server_timeline flush_position checkpoint_position waiting_commits <<<"$fields"
        printf -v server_identity %u "$server_identity"
        server_timeline=$((16#$server_timeline))
        ;;
      files) read -r is_new_database is_overridden are_files_usable own_names <<<"$fields" ;;
      server) read -r server_time do_all_commits_wait synchronous_names <<<"$fields" ;;
    esac
  done <<<"$1"
}

# Sets `other_nodes` to the cluster's other nodes, and `lost_nodes` to those that the leader has lost. While the other daemon of a
# pair restarts, there is no leader, and its server keeps streaming.
read_membership() {
  local nodes node membership
  other_nodes=() lost_nodes=()
  nodes=$("$tools/crm_node" -l) || return
  while read -r _ node membership; do
    [[ $node != "$this_node" ]] || continue
    other_nodes+=("$node")
    if [[ $membership = lost ]] && has_leader; then lost_nodes+=("$node"); fi
  done <<<"$nodes"
}

# Sets `strangers` to the senders that could acknowledge a commit, and are no verified node. Notes them for the examination.
find_strangers() {
  local id node problem=''
  strangers=()
  for id in "${acknowledging_senders[@]}"; do
    is_listed "$id" "${sender_of[*]}" || strangers+=("$id")
  done
  for id in "${strangers[@]:0:1}"; do
    problem="the replication client \`${sender_name[$id]}\` at ${sender_address[$id]} can acknowledge commits, but no node has proven to be"
    problem+=" that client, so no standby is promoted; stop it, or give it an application_name that synchronous_standby_names does not match"
  done
  for node in "${contested[@]:0:1}"; do
    problem="several replicas have the name ${name_on[$node]}, at"
    for id in "${standby_senders[@]}"; do
      [[ ${sender_name[$id]} != "${name_on[$node]}" ]] || problem+=" ${sender_address[$id]},"
    done
    problem+=" so that node is not promoted; give the replica outside the cluster another application_name"
  done
  if [[ -z $problem ]]; then
    [[ ! -e $run/strangers ]] || rm -f "$run/strangers"
  elif [[ ! -e $run/strangers || $(<"$run/strangers") != "$problem" ]]; then
    echo "$problem" >"$run/strangers"
  fi
}

# has_passed_barrier ID
has_passed_barrier() { [[ -n $barrier ]] && ((sender_flush[$1] >= barrier)); }

# A primary that is being written to is always a little ahead, and the next monitor would be seconds later.
await_barrier() {
  local id flush is_complete
  for _ in {1..5}; do
    is_complete=yes
    for id in "${sender_of[@]}"; do has_passed_barrier "$id" || is_complete=''; done
    [[ -z $is_complete ]] || return 0
    sleep 0.1
    while read -r id flush; do sender_flush[$id]=$flush; done < <(query "SELECT pid, coalesce(flush_lsn - '0/0', 0) FROM pg_stat_replication")
  done
}

# Sets `barrier` to the primary's position at the last change of who acknowledges commits, or to nothing while a stranger can.
find_barrier() {
  local situation noted node
  situation="$waiting ${#strangers[@]} ${acknowledging_senders[*]} /"
  for node in "${other_nodes[@]}"; do situation+=" ${sender_of[$node]-}-${run_on[$node]}"; done
  ! was_unmonitored || situation+=" $version"
  situation+=" ($synchronous_names)"
  if { read -r barrier noted <"$run/barrier"; } 2>/dev/null && [[ $noted = "$situation" ]]; then return; fi
  barrier=''
  rm -f "$run/barrier"
  ((${#strangers[@]} == 0 && ${#sender_of[@]} > 0)) && barrier=$(query "SELECT pg_current_wal_flush_lsn() - '0/0'") || return 0
  echo "$barrier $situation" >"$run/barrier"
  await_barrier
}

# is_within_maxlag ID
is_within_maxlag() { [[ ! $maxlag =~ ^[0-9]{1,18}$ ]] || ((10#$maxlag == 0 || sender_lag[$1] <= 10#$maxlag)); }

# Sets `streaming_nodes`, `current_nodes` and `synchronous_nodes`.
judge_standbys() {
  local node id contested=()
  streaming_nodes=() current_nodes=() synchronous_nodes=()
  for node in "${other_nodes[@]}"; do identify_sender "$node"; done
  find_strangers
  find_barrier
  for node in "${other_nodes[@]}"; do
    id=${sender_of[$node]-}
    if ! is_listed "$id" "${streaming_senders[*]}" || is_listed "$node" "${lost_nodes[*]}"; then continue; fi
    streaming_nodes+=("$node")
    [[ $waiting = never ]] || has_passed_barrier "$id" || continue
    ! is_within_maxlag "$id" || current_nodes+=("$node")
    if [[ $waiting = confirmed ]] && is_listed "$id" "${awaited_senders[*]}"; then synchronous_nodes+=("$node"); fi
  done
}

# Remembers for a crash which standbys have all commits.
note_synchronous_standbys() {
  if [[ $do_all_commits_wait = t ]]; then echo "${synchronous_nodes[*]}"; fi >"$run/synchronous"
}

# Succeeds if the cluster can promote a standby that had every acknowledged commit when this primary crashed.
has_complete_standby() {
  local -x DROVER_TOOL_TIMEOUT=3
  local nodes node running
  { read -r nodes <"$run/synchronous"; } 2>/dev/null && [[ -n $(configured_value synchronous_standby_names 2>/dev/null) ]] &&
    has_leader && running=$(running_nodes) && [[ -n $nodes ]] || return
  # Any one of several standbys may be the only one with the last commit.
  for node in $nodes; do
    is_listed "$node" "$running" && [[ $(score_of "$node") = "$STANDBY_SCORE" ]] && ! is_recorded_as_ineligible "$node" || return
  done
}

# A slot of pgsql-retain may use half of the room that the WAL has.
limit_copy_slots() {
  local id free
  for id in "${!copy_slots[@]}"; do
    free=$(df -B1 --output=avail "$datadir/pg_wal/" | tr -dc 0-9)
    ((copy_slots[$id] > free)) || continue
    log "dropping the slot of a fresh copy, because its WAL would fill the disk"
    query "SELECT pg_terminate_backend($id)" >/dev/null
  done
}
