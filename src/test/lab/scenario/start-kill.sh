# The daemon is killed during a slow start, and then the service is moved. The old agent must not finish its start.
stack=drover
expect=moved timeout=60 fenceable=''
prepare() { echo 15 >"$START_DELAY"; }
event() {
  local agent
  in_node "$active" kill -9 "$active_pid"
  within 20 test ! -e "$START_DELAY" || complain "the service is not started again"
  kill_daemon "$active"
  stack move "$(others "$active" | head -n 1)" >/dev/null
  agent=$(awk '$5 == "delayed" { pid = $6 } END { print pid }' "$TRACE")
  within 20 in_node "$active" test ! -e "/proc/$agent" || complain "the old agent is still running"
}
restore() { stack clear service >/dev/null; }
