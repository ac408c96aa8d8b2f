# Syncs block on the leader's disk, and the service is killed. It is restarted within 30 s, and nobody is fenced.
stack=drover
expect=restarted timeout=30 fenceable=''
. "$LAB/lib/disk-faults.sh"
prepare() {
  preload_hang_sync
  victim=$(leader_node)
}
event() {
  in_node "$victim" touch /run/lab/disk-hangs
  kill_service
}
restore() {
  require_status "$victim cannot write to $DATA: its disk hangs"
  in_node "$victim" rm -f /run/lab/disk-hangs || true
  await_recovery
}
