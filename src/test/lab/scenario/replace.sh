# The passive member of a pair dies, and is replaced by one of another name and address. The service must answer every attempt.
stack=drover
nodes=3
expect=steady timeout=5
. "$LAB/lib/node-changes.sh"
event() {
  local spare
  dead=$(others "$active" | head -n 1) spare=$(others "$active" | tail -n 1)
  fenceable=$dead
  remove_node "$spare" && lose_node "$dead" && add_node "$spare" "$dead" || return
  power on "$dead"
  within 30 in_node "$dead" touch /run/lab/hold.removed
  sleep 5
  in_node "$dead" bash -c 'kill -9 "$(</run/lab/daemon.pid)"'
  add_node "$dead"
}
