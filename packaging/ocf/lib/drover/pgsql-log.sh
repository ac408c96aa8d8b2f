# The file with the standard error of the server. It has the reason of a failed start, and all messages if logging_collector is off.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

MAX_LOG_BYTES=67108864
# Nothing else rotates this one.
own_log=$repairs/server.log

# Sets `server_log`, and `log_offset` to its present size. On Debian it is the file of pg_ctlcluster, which logrotate knows.
open_server_log() {
  server_log=''
  if [[ $pgdata =~ ^/etc/postgresql/([^/]+)/([^/]+)/?$ ]]; then
    server_log=/var/log/postgresql/postgresql-${BASH_REMATCH[1]}-${BASH_REMATCH[2]}.log
  fi
  if ! as_owner touch "$server_log" 2>/dev/null; then
    server_log=$own_log
    create_repairs && as_owner touch "$server_log" || server_log=/dev/null
  fi
  log_offset=$(stat -c %s "$server_log")
}

# The server appends, so its file can be emptied.
limit_server_log() {
  [[ -s $own_log ]] && (($(stat -c %s "$own_log") > MAX_LOG_BYTES)) || return 0
  as_owner cp "$own_log" "$own_log.1"
  as_owner truncate -s 0 "$own_log"
}

# Prints why the start in this operation has failed. After its first steps, the server writes to the file of its collector.
find_fatal_message() {
  local messages collected
  [[ -n ${log_offset-} ]] || return
  messages=$(as_owner tail -c "+$((log_offset + 1))" "$server_log" | tail -n 20)
  if collected=$(cd "$datadir" && as_owner sed -n 's/^stderr //p' current_logfiles 2>/dev/null) && [[ -n $collected ]] &&
    [[ ! $datadir/current_logfiles -ot $datadir/postmaster.opts && $messages != *@(FATAL|PANIC):* ]]; then
    messages=$(cd "$datadir" && as_owner tail -n 10 "$collected" 2>/dev/null)
  fi
  grep -E '(FATAL|PANIC): ' <<<"$messages" | grep -v 'the database system is' | tail -n 1 | sed -E 's/^.*(FATAL|PANIC): +/PostgreSQL says: /'
}
