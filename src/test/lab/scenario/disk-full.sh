# The disk of the active node fills up, and the service is killed. It is restarted within 30 s, and nobody is fenced.
stack=drover
expect=restarted timeout=30 fenceable=''
. "$LAB/lib/disk-faults.sh"
prepare() {
  use_small_disks
  victim=$active
}
event() {
  # The log has reserved space, which would last for many entries.
  in_node "$victim" bash -c "fallocate --dig-holes $DATA/log/log/*/current/log_inprogress_*
    cat /dev/zero >$DATA/filler 2>/dev/null || true"
  # This entry does not fit into the last page either.
  timeout 8 "$LAB/stack/drover/attribute" "$victim" padding "$RANDOM$(printf %04096d 0)" >/dev/null 2>&1 || true
  kill_service
}
restore() {
  require_status "$victim cannot write to $DATA: "
  in_node "$victim" rm -f "$DATA/filler" || true
  await_recovery
}
