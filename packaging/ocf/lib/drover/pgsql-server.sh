# Describes the local PostgreSQL server: its parameters, data and processes. Read by pgsql-rejoin, pgsql-repair and pgsql-setup.
# shellcheck shell=bash

bindir=${OCF_RESKEY_bindir:-/usr/bin}
pgdata=${OCF_RESKEY_pgdata:-/var/lib/pgsql/data}
datadir=$(readlink -m "${OCF_RESKEY_datadir:-$pgdata}")
pghost=${OCF_RESKEY_pghost:-/var/run/postgresql}
pgport=${OCF_RESKEY_pgport:-5432}
system_user=${OCF_RESKEY_system_user:-postgres}
start_opts=${OCF_RESKEY_start_opts-}
replication=${OCF_RESKEY_replication-}
maxlag=${OCF_RESKEY_maxlag:-0}
[[ $replication != asynchronous ]] || maxlag=${OCF_RESKEY_maxlag:-16777216}
max_silence=${OCF_RESKEY_max_silence:-60}
max_recovery_time=${OCF_RESKEY_max_recovery_time:-30}
continue_alone_after=${OCF_RESKEY_continue_alone_after-}
source=${OCF_RESKEY_rejoin_source-}
max_divergence=${OCF_RESKEY_rejoin_max_divergence:-33554432}
stall_timeout=${OCF_RESKEY_rejoin_stall_timeout:-120}
own_directories="log pg_log conf.d ${OCF_RESKEY_rejoin_own_directories-}"
data_directories=${OCF_RESKEY_rejoin_data_directories-}
this_node=${OCF_RESKEY_CRM_meta_on_node-}
# A query leaves most of the operation's time to the rest.
query_timeout=$((${OCF_RESKEY_CRM_meta_timeout:-60000} / 6000 + 1))
((query_timeout <= 10)) || query_timeout=10

# Contains a directory for each repair, with all that it has set aside.
repairs=$datadir.rejoin
# Exists while the data must not be started. It links to the directory of the unfinished repair.
marker=$repairs/unfinished

# The exit codes of pgsql-repair. With all but DONE, it prints the reason.
DONE=0
IMPOSSIBLE=1
DIVERGED=10
LACKS_WAL=11
STUCK=69       # impossible, if the reason stays the same
TRY_LATER=75
HINDERED=77    # the data is not at fault, so the agent keeps trying, and reports the reason
# The exit code of psql if it cannot log in.
NO_CONNECTION=2

OLDEST_VERSION=13
# pgsql-setup gives this setting to the user of a new database, whose copies inherit it.
NEW_DATABASE_SETTING=drover.replication=synchronous
# Begins the names of the slots of pgsql-retain.
COPY_SLOT_PREFIX=drover_copy_

log() { printf '%s\n' "$*" >&2; }
is_listed() { [[ -n $1 && " $2 " = *" $1 "* ]]; }
is_marked() { [[ -L $marker ]]; }
is_locked() { [[ -d $repairs ]] && ! flock -n "$repairs" true; }
now() { printf '%(%s)T' -1; }
# is_older FILE SECONDS
is_older() { [[ -e $1 ]] && (($(now) - $(stat -c %Y "$1") >= $2)); }

# finish CODE REASON…: ends pgsql-repair.
finish() {
  printf '%s\n' "${*:2}"
  exit "$1"
}

# The parent of the data directory may belong to the superuser.
create_repairs() { [[ -d $repairs ]] || { mkdir -m 700 "$repairs" && chown -h "$system_user:" "$repairs"; }; }

# Fails, and sets `missing` to the reason, if a part of the data is absent. A recovery or rewind would fill its mount point.
has_data() {
  local link
  missing="$datadir has no data or no pg_wal; mount it, or copy the primary with pgsql-setup"
  [[ -e $datadir/PG_VERSION ]] && compgen -G "$datadir/pg_wal/*" >/dev/null || return
  for link in "$datadir"/pg_tblspc/*; do
    missing="the tablespace $link is missing; mount it, or copy the primary with pgsql-setup"
    [[ ! -L $link ]] || compgen -G "$link/PG_$(<"$datadir/PG_VERSION")_*" >/dev/null || return
  done
}

# Prints the reason if the data is of a version that the agent cannot run.
find_unsupported_version() {
  local major
  { read -r major <"$datadir/PG_VERSION"; } 2>/dev/null && [[ $major =~ ^[0-9]+ ]] && ((BASH_REMATCH[0] < OLDEST_VERSION)) &&
    echo "$datadir has the data of PostgreSQL $major, and the agent needs $OLDEST_VERSION or later; upgrade the database"
}

# Reads the control file into the array `control`. Fails if it is missing or damaged. Since version 17, a warning about its checksum
# begins with the program's name.
declare -A control
read_control() {
  local name value
  control=()
  while IFS=: read -r name value; do
    [[ -z $name ]] || control[$name]=${value#"${value%%[! ]*}"}
  done < <(LC_ALL=C "$bindir/pg_controldata" "$datadir" 2>&1)
  state=${control[Database cluster state]-} segment_bytes=${control[Bytes per WAL segment]-} page_bytes=${control[WAL block size]-}
  [[ -n $state && -z ${control[WARNING]-}${control[pg_controldata]-} ]]
}

# A copy of a running primary has the state of a crashed one, but needs the WAL that its label names.
is_backup() { [[ -e $datadir/backup_label ]]; }
is_crashed_primary() { ! is_backup && [[ $state = @(in production|in crash recovery|shutting down) ]]; }
is_stopped_primary() { ! is_backup && [[ $state = 'shut down' ]]; }

is_postgres() {
  local name status
  { read -r _ name status _ <"/proc/$1/stat"; } 2>/dev/null && [[ $name = @(\(postgres\)|\(postmaster\)) && $status != Z ]]
}

# Sets `postmaster` to the id of the server's main process, or fails. The lock of the socket outlasts a loss of the data.
find_postmaster() {
  local directory
  { read -r postmaster <"$datadir/postmaster.pid"; } 2>/dev/null && is_postgres "$postmaster" &&
    [[ /proc/$postmaster/cwd -ef $datadir || ! -e /proc/$postmaster/cwd ]] && return
  { read -r postmaster && read -r directory; } 2>/dev/null <"$pghost/.s.PGSQL.$pgport.lock" && is_postgres "$postmaster" || return
  # The lock may be stale, and its id that of another server.
  { read -r _ && read -r directory; } 2>/dev/null <"/proc/$postmaster/cwd/postmaster.pid"
  [[ $(readlink -m "$directory") = "$datadir" ]]
}

# Prints the ids of the server's processes. They all work in the data directory.
server_processes() {
  local link id directory
  {
    ! find_postmaster || echo "$postmaster"
    while read -r link directory; do
      id=${link//[!0-9]/}
      [[ ${directory% (deleted)} != "$datadir" ]] || ! is_postgres "$id" || echo "$id"
    done < <(find /proc/[0-9]*/cwd -maxdepth 0 -printf '%p %l\n' 2>/dev/null)
  } | sort -u
}

# processes_titled PATTERN: prints the ids of the server's processes with such a title.
processes_titled() { find_postmaster && pgrep -P "$postmaster" -f "^postgres: (.*: )?$1"; }
# wal_senders [ACTIVITY]
wal_senders() { processes_titled "walsender .*${1-}"; }
wal_receiver() { processes_titled 'walreceiver +streaming'; }
has_wal_receiver() { [[ -n $(wal_receiver) ]]; }

# has_status starting|ready|stopping
has_status() {
  local lines
  find_postmaster && { mapfile -t lines <"$datadir/postmaster.pid"; } 2>/dev/null && [[ ${lines[7]-} = "$1"* ]]
}
is_ready() { has_status ready; }

as_owner() {
  if ((EUID == 0)); then
    setpriv --reuid "$system_user" --regid "$(id -g "$system_user")" --init-groups env -u HOME "$@"
  else
    "$@"
  fi
}

# A standby rejects every query if the default isolation is `serializable`.
SESSION_OPTIONS='-c search_path=pg_catalog -c default_transaction_isolation=read\ committed'

# query SQL…: prints the results. The server of this data directory names its port and socket in its lock file.
query() {
  local lines=() host=$pghost
  find_postmaster || return
  { mapfile -t lines <"$datadir/postmaster.pid"; } 2>/dev/null
  [[ $host != /* ]] || host=${lines[4]:-$host}
  PGOPTIONS="$SESSION_OPTIONS -c statement_timeout=$((query_timeout + 1))s" as_owner timeout --foreground "$query_timeout" \
    "$bindir/psql" -XAtqw -v ON_ERROR_STOP=1 -F ' ' -h "$host" -p "${lines[3]:-$pgport}" -d postgres "${@/#/--command=}"
}

# A standby that has diverged keeps streaming the end of its old timeline, which lies before its own position. After a restart,
# only `written_lsn` advances until the primary writes something new.
IS_STREAMING="EXISTS (SELECT FROM pg_stat_wal_receiver
  WHERE status = 'streaming' AND pg_last_wal_replay_lsn() <= greatest(pg_last_wal_receive_lsn(), written_lsn))"
is_streaming() { [[ $(query "SELECT $IS_STREAMING" 2>/dev/null) = t ]]; }

# Shuts the server down cleanly, however long that takes.
shut_down() {
  ! find_postmaster || kill -INT "$postmaster"
  while find_postmaster; do sleep 0.02; done
}
