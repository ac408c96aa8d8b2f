# Three members shrink to a pair, which grows to three, shrinks and grows again. The service must answer every attempt.
stack=drover
nodes=3
expect=steady timeout=5 fenceable=''
. "$LAB/lib/node-changes.sh"
event() {
  local third
  third=$(others "$active" | tail -n 1)
  remove_node "$third" && add_node "$third" && remove_node "$third" && add_node "$third"
}
