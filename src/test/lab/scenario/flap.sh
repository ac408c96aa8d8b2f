# Both links of the active node fail three times, too briefly for the node to count as lost.
expect=steady timeout=${STACK_FLAP_WATCH:-20}
event() {
  local time
  for time in 1 2 3; do
    link cut "$active" all
    sleep 0.3
    link restore "$active" all
    sleep 0.7
  done
}
