# Describes the local PostgreSQL server: its settings, data and processes. Read by pgsql-rejoin and pgsql-repair.
# The parameters that PAF has too have the same defaults.
# shellcheck shell=bash

bindir=${OCF_RESKEY_bindir:-/usr/bin}
pgdata=${OCF_RESKEY_pgdata:-/var/lib/pgsql/data}
datadir=$(readlink -m "${OCF_RESKEY_datadir:-$pgdata}")
pghost=${OCF_RESKEY_pghost:-/var/run/postgresql}
pgport=${OCF_RESKEY_pgport:-5432}
system_user=${OCF_RESKEY_system_user:-postgres}
start_opts=${OCF_RESKEY_start_opts-}
source=${OCF_RESKEY_rejoin_source-}
max_divergence=${OCF_RESKEY_rejoin_max_divergence:-33554432}
stall_timeout=${OCF_RESKEY_rejoin_stall_timeout:-120}
own_directories="log pg_log conf.d ${OCF_RESKEY_rejoin_own_directories-}"
data_directories=${OCF_RESKEY_rejoin_data_directories-}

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

log() { printf '%s\n' "$*" >&2; }
is_listed() { [[ -n $1 && " $2 " = *" $1 "* ]]; }
is_marked() { [[ -L $marker ]]; }

# Fails, and sets `missing` to the reason, if a part of the data is absent. A recovery or rewind would fill its mount point.
has_data() {
  local link
  missing="$datadir has no data or no pg_wal; mount it, or copy the primary with pg_basebackup"
  [[ -e $datadir/PG_VERSION ]] && compgen -G "$datadir/pg_wal/*" >/dev/null || return
  for link in "$datadir"/pg_tblspc/*; do
    missing="the tablespace $link is missing; mount it, or copy the primary with pg_basebackup"
    [[ ! -L $link ]] || compgen -G "$link/PG_$(<"$datadir/PG_VERSION")_*" >/dev/null || return
  done
}

# Reads the control file into the array `control`. Fails if it is missing or damaged.
declare -A control
read_control() {
  local name value
  control=()
  while IFS=: read -r name value; do
    [[ -z $name ]] || control[$name]=${value#"${value%%[! ]*}"}
  done < <(LC_ALL=C "$bindir/pg_controldata" "$datadir" 2>/dev/null)
  state=${control[Database cluster state]-}
  [[ -n $state && -z ${control[WARNING]-} ]]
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
  { read -r postmaster <"$datadir/postmaster.pid"; } 2>/dev/null && is_postgres "$postmaster" &&
    [[ /proc/$postmaster/cwd -ef $datadir || ! -e /proc/$postmaster/cwd ]] && return
  { read -r postmaster <"$pghost/.s.PGSQL.$pgport.lock"; } 2>/dev/null && is_postgres "$postmaster"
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

# Succeeds if the server has completed its start.
is_ready() {
  local lines
  find_postmaster && { mapfile -t lines <"$datadir/postmaster.pid"; } 2>/dev/null && [[ ${lines[7]-} = ready* ]]
}

as_owner() {
  if ((EUID == 0)); then
    setpriv --reuid "$system_user" --regid "$(id -g "$system_user")" --init-groups env -u HOME "$@"
  else
    "$@"
  fi
}

# query SQL: prints the result of the local server.
query() { PGCONNECT_TIMEOUT=10 as_owner "$bindir/psql" -XAtq -F ' ' -h "$pghost" -p "$pgport" -d postgres -c "$1"; }

# A standby that has diverged keeps streaming the end of its old timeline, which lies before its own position.
is_streaming() {
  [[ $(query 'SELECT status FROM pg_stat_wal_receiver WHERE pg_last_wal_replay_lsn() <= pg_last_wal_receive_lsn()' 2>/dev/null) = streaming ]]
}

# start_standby [OPTIONS]: starts the server as a standby. Returns when it is ready, has exited, or has replayed for a while.
start_standby() {
  as_owner touch "$datadir/standby.signal" &&
    PGSQL_REJOIN_WORKER='' as_owner "$bindir/pg_ctl" start -s -D "$pgdata" -t $((stall_timeout < 10 ? stall_timeout : 10)) -o "$start_opts ${1-}" >&2 ||
    find_postmaster
}

# Shuts the server down cleanly, however long that takes.
shut_down() {
  ! find_postmaster || kill -INT "$postmaster"
  while find_postmaster; do sleep 0.02; done
}
