# The settings with which the agent starts PostgreSQL. They are on the command line, and so override every file.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The settings that must be at least as high on a standby as on its primary, with their names in the control file.
declare -A LIMITS=(
  [max_connections]=max_connections [max_worker_processes]=max_worker_processes [max_wal_senders]=max_wal_senders
  [max_prepared_transactions]=max_prepared_xacts [max_locks_per_transaction]=max_locks_per_xact
)
# Without these, a standby that is logging in when the address moves waits forever.
STREAM_TIMEOUTS='tcp_user_timeout=1000 keepalives_idle=1 keepalives_interval=1'

# Prints the options that do not depend on the files. After a crash, the agent must compare the WAL before the server accepts commits.
fixed_options() {
  printf -- '-c %s ' "port=$pgport" hot_standby=on wal_log_hints=on restart_after_crash=off recovery_target_timeline=latest \
    recovery_target{,_lsn,_name,_time,_xid}=
  [[ $(<"$datadir/PG_VERSION") != 1[2-5] ]] || printf -- '-c promote_trigger_file='
}

# run_postgres MODE OPTIONS: as for pg_ctl, options are a part of a shell command. On Debian, `pgdata` has only the configuration.
run_postgres() { as_owner sh -c "exec \"\$0\" $1 -D \"\$1\" $start_opts $2" "$bindir/postgres" "$pgdata"; }

# configured_value NAME: prints the value that a start would read. Fails if a file is invalid.
configured_value() { run_postgres "-C $1" "$(fixed_options)"; }

# read_settings NAME…: adds these settings to the array `configured`. Each one costs a start of `postgres`.
declare -A configured=()
read_settings() {
  local name value options
  options=$(fixed_options)
  while read -r name value; do configured[$name]=$value; done < <(
    for name; do
      [[ ! -v configured[$name] ]] || continue
      { value=$(run_postgres "-C $name" "$options" 2>/dev/null) && echo "$name ${value//$'\n'/ }"; } &
    done
    wait
  )
}

# Prints the options that keep the limits of the last primary, where the files have lower ones.
limit_options() {
  local name needed
  for name in "${!LIMITS[@]}"; do
    needed=${control[${LIMITS[$name]} setting]}
    [ "${configured[$name]:-$needed}" -ge "$needed" ] || printf -- '-c %s ' "$name=$needed"
  done
}

START_SETTINGS=(wal_level max_wal_senders primary_conninfo unix_socket_directories)

# The primary recognizes a standby by its name. A connection without this node's name is left over from a copy.
replication_options() {
  local stream="$STREAM_TIMEOUTS $source application_name=$this_node" quote="'\\''"
  is_listed "application_name=$this_node" "${configured[primary_conninfo]-}" || printf -- "-c 'primary_conninfo=%s' " "${stream//\'/"$quote"}"
  [[ ${configured[wal_level]-} != minimal ]] || printf -- '-c wal_level=replica '
  [[ ${configured[max_wal_senders]-} != 0 ]] || printf -- '-c max_wal_senders=10 '
}

# A condition on a row of pg_settings: no file of the agent can change it.
IS_OVERRIDDEN="(source = 'command line' OR sourcefile LIKE '%/postgresql.auto.conf') IS TRUE"
# With these errors, PostgreSQL applies nothing at a reload.
ARE_FILES_REJECTED="EXISTS (SELECT FROM pg_file_settings WHERE name IS NULL OR error LIKE 'unrecognized%')"
# The administrator's value of the setting in a row of pg_settings, without the file of the agent and ALTER SYSTEM.
OWN_SETTING="(SELECT regexp_replace(file.setting, '\s', ' ', 'g') FROM pg_file_settings AS file WHERE lower(file.name) = pg_settings.name
  AND file.sourcefile !~ '/(continue-alone|drawn-names|postgresql.auto)[.]conf$' ORDER BY seqno DESC LIMIT 1)"
IS_NEW_DATABASE="EXISTS (SELECT FROM pg_db_role_setting WHERE '$NEW_DATABASE_SETTING' = ANY (setconfig))"

# required_standbys NAMES: prints for how many standbys a commit waits with that value of synchronous_standby_names.
required_standbys() {
  if [[ ${1,,} =~ ^[[:space:]]*(any|first)?[[:space:]]*([0-9]+)[[:space:]]*\( ]]; then
    echo $((10#${BASH_REMATCH[2]}))
  else
    echo $((${#1} > 0))
  fi
}

# is_synchronous_name NODE NAMES
is_synchronous_name() {
  local node=${1,,} names=${2,,}
  names=${names//[[:space:](),\"]/ }
  is_listed "$node" "$names" || is_listed "${node:0:63}" "$names" || is_listed '*' "$names"
}

# Succeeds if the primary has raised a limit beyond that of the running standby, which then cannot replay.
lacks_limits() {
  local name condition=false
  read_control || return
  for name in "${!LIMITS[@]}"; do condition+=" OR current_setting('$name')::int < ${control[${LIMITS[$name]} setting]}"; done
  [[ $(query "SELECT $condition") = t ]]
}

# These files would end a recovery, or prevent a start.
remove_leftovers() {
  rm -f "$datadir"/{promote,recovery.signal}
  [[ ! -e $datadir/recovery.conf ]] || as_owner mv "$datadir"/recovery.conf{,.unused}
}

# PostgreSQL does not start while the id in a socket's lock is in use. After a reboot, another process may have that id, and a
# killed server keeps it until it is reaped.
remove_stale_socket_locks() {
  local directories directory lock owner
  ! find_postmaster || return 0
  IFS=, read -ra directories <<<"${configured[unix_socket_directories]-$pghost}"
  for directory in "${directories[@]}"; do
    read -r directory <<<"${directory//\"/}"
    lock=$directory/.s.PGSQL.$pgport.lock
    if { read -r _ && read -r owner; } 2>/dev/null <"$lock" && [[ $owner -ef $datadir ]]; then as_owner rm -f "$lock"; fi
  done
}

# launch OPTIONS: returns when the server is ready, has exited, or has replayed for a while.
launch() {
  remove_leftovers
  remove_stale_socket_locks
  open_server_log
  PGSQL_REJOIN_WORKER='' as_owner "$bindir/pg_ctl" start -s -D "$pgdata" -l "$server_log" -t $((stall_timeout < 10 ? stall_timeout : 10)) \
    -o "$start_opts $(fixed_options) $(replication_options) $1" >&2 9>&- || find_postmaster
}

# start_standby [OPTIONS]: a server exits if its control file or the WAL has higher limits. It is then started with those.
start_standby() {
  local limits
  read_settings "${START_SETTINGS[@]}"
  read_control || return
  if [[ ${action-} != promote ]] && is_stopped_primary && list_backlog; then as_owner "$library/pgsql-repair" keep-wal >&2 || return; fi
  as_owner touch "$datadir/standby.signal" || return
  note_standby
  # A slow start may exit only after `launch` has returned. A recovered primary has just recorded its own limits, and clients wait.
  { [[ ${action-} = promote ]] && is_stopped_primary; } || read_settings "${!LIMITS[@]}"
  until limits=$(limit_options) && launch "$limits ${1-}"; do
    read_settings "${!LIMITS[@]}"
    read_control && [[ $(limit_options) != "$limits" ]] || return
  done
}

start_primary() {
  read_settings "${START_SETTINGS[@]}"
  rm -f "$datadir/standby.signal"
  launch ''
}

# A detached standby can be read and promoted, but gets no WAL until it has been compared with the primary.
NO_PRIMARY='host=/not-yet-compared-with-the-primary'
start_detached_standby() { start_standby "-c 'primary_conninfo=$NO_PRIMARY application_name=$this_node' -c restore_command="; }
is_detached() { grep -qsF "$NO_PRIMARY" "$datadir/postmaster.opts"; }

# Whether Debian's scripts start this database at boot. They do so in /etc/postgresql even without a start.conf.
starts_by_itself() {
  [[ -e $pgdata/start.conf || $pgdata = /etc/postgresql/* ]] &&
    ! grep -qsE '^[[:space:]]*(manual|disabled)[[:space:]]*(#.*)?$' "$pgdata/start.conf"
}
