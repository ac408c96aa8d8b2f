# The steps of the scenarios in which each sync of each daemon takes $sync_millis, and the leader loses power.
# shellcheck shell=bash
# shellcheck disable=SC2154 # lib/scenarios sets $active, and the scenario $sync_millis
# shellcheck source=/dev/null
. "$LAB/lib/disk-faults.sh"

# Counts the lines with a text in the logs of the nodes that keep their power.
count_logged() {
  local node
  for node in $(others "$victim"); do in_node "$node" cat /var/log/drover.log; done | grep -c "$1" || true
}
has_new_leader() { [ "$(count_logged ' leads, epoch')" -gt "$elections" ]; }
leads_without_service() {
  victim=$(leader_node)
  [ -n "$victim" ] || return 1
  [ "$victim" = "$active" ] || return 0
  kill_daemon "$active"
  return 1
}

prepare() {
  preload_hang_sync
  within 300 leads_without_service || complain "the active node remains the leader"
  echo "$sync_millis" >"$LAB_RUN/shared/sync-millis"
  sleep 12
  require_status "The disk of $active is slow"
  # shellcheck disable=SC2034 # lib/scenarios reads it
  fenceable=$victim
  elections=$(count_logged ' leads, epoch')
}
event() {
  local lost=$SECONDS
  power off "$victim"
  within 120 has_new_leader || complain "no leader follows"
  echo "a leader followed after $((SECONDS - lost)) s" >&2
}
restore() {
  rm "$LAB_RUN/shared/sync-millis"
  await_fencing() { [ -n "$(fenced_since "$since")" ]; }
  within 60 await_fencing || complain "the new leader does not fence \`$victim\`"
}
