# The steps of the scenarios in which each sync of each daemon takes $sync_millis, and the leader is lost.
# shellcheck shell=bash source=/dev/null
# shellcheck disable=SC2154 # the scenario sets $sync_millis
. "$LAB/lib/disk-faults.sh"

count_elections() {
  local node
  for node in $(others "$victim"); do in_node "$node" cat /var/log/drover.log; done | grep -c ' leads, epoch' || true
}
print_elections() {
  local node
  for node in "$victim" $(others "$victim"); do
    in_node "$node" grep -E 'lead|follows|vote' /var/log/drover.log | tail -n 20 | sed "s/^/$node: /"
  done || true
}
has_new_leader() { sleep 0.4 && [ "$(count_elections)" -gt "$1" ]; }
find_leader() { read -r victim victim_pid < <(stack leader) && [ -n "$victim_pid" ]; }

prepare() {
  preload_hang_sync
  echo "$sync_millis" >"$LAB_RUN/shared/sync-millis"
  sleep 12
  require_status "is slow: a sync to $DATA takes"
  within 60 find_leader || complain "there is no leader"
}
# expect_new_leader SECONDS COMMAND…: runs the command, after which another node than the victim must begin to lead.
expect_new_leader() {
  local lost=$SECONDS elections
  elections=$(count_elections)
  "${@:2}"
  if within "$1" has_new_leader "$elections"; then
    echo "a leader followed after $((SECONDS - lost)) s" >&2
  else
    complain "no leader follows $victim"
    print_elections >&2
  fi
}
event() {
  expect_new_leader 40 in_node "$victim" kill -STOP "$victim_pid"
  in_node "$victim" kill -CONT "$victim_pid"
}
restore() { rm "$LAB_RUN/shared/sync-millis"; }
