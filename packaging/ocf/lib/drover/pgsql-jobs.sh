# The background jobs of the agent pgsql-rejoin. Each is the agent itself with another action, in a process group of its own.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# The files of a running instance. A stop or a reboot ends all that they describe.
run=${HA_RSCTMP:-/run/resource-agents}/pgsql-rejoin-$resource

# find_job NAME: sets `job` to its process group, or fails. The id may have been reused, so a member must have the jobs' variable.
find_job() {
  local id
  { read -r job <"$run/$1"; } 2>/dev/null || return
  for id in $(pgrep -g "$job"); do
    grep -qsxzF "PGSQL_REJOIN_WORKER=$run" "/proc/$id/environ" && return
  done
  return 1
}

# start_job NAME ACTION: returns when a stop can find the job.
start_job() {
  find_job "$1" && return
  PGSQL_REJOIN_WORKER=$run setsid "$self" "$2" </dev/null >>"$run/log" 2>&1 &
  echo $! >"$run/$1"
  while kill -0 $! 2>/dev/null && ! find_job "$1"; do sleep 0.01; done
}

# end_job NAME: the server has a session of its own, and keeps running.
end_job() {
  [[ -e $run/$1 ]] || return 0
  if find_job "$1"; then
    kill -KILL -- "-$job" 2>/dev/null
    while pgrep -g "$job" -r D,R,S,T >/dev/null; do sleep 0.05; done
  fi
  rm -f "$run/$1"
}

# Passes the jobs' messages on to the node's log.
relay_log() {
  [[ -s $run/log ]] || return 0
  tail -n 50 "$run/log" >&2
  : >"$run/log"
}
