# The clients' switch fails for 6 s. The port of the active node returns 8 s after the others. Nothing may move.
stack=drover
expect=steady timeout=25 fenceable=''
event() {
  local machine
  for machine in $(machine_names); do link cut "$machine" service; done
  sleep 6
  for machine in $(others "$active"); do link restore "$machine" service; done
  sleep 8
  link restore "$active" service
}
