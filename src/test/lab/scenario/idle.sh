# Nothing happens. The result has what the daemons of the active node cost meanwhile, without their agents, and the time of `show`.
expect=steady timeout=1 fenceable=''
MEASURED_SECONDS=120

read_daemons() {
  local pid
  for pid in $(in_node "$active" pgrep -x 'java|corosync|pacemaker.*|keepalived'); do in_node "$active" cat "/proc/$pid/$1"; done
}
count_ticks() { read_daemons stat | sed 's/.*) //' | awk '{ sum += $12 + $13 } END { print sum }'; }

prepare() {
  local ticks megabytes begin
  ticks=$(count_ticks)
  sleep "$MEASURED_SECONDS"
  ticks=$(($(count_ticks) - ticks))
  megabytes=$(read_daemons smaps_rollup | awk '/^Pss:/ { sum += $2 } END { print int(sum / 1024) }')
  begin=$(now)
  stack show >/dev/null
  idle_cost=$(printf '{"megabytes": %d, "seconds_per_hour": %d, "status_ms": %d}' \
    "$megabytes" $((ticks * 3600 / MEASURED_SECONDS / $(getconf CLK_TCK))) $((($(now) - begin) / 1000000)))
}
event() { :; }
