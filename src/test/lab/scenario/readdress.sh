# A passive member gets other addresses and ports under its name. The service must answer every attempt.
stack=drover
nodes=3
expect=steady timeout=5 fenceable=''
. "$LAB/lib/node-changes.sh"
event() {
  local third
  third=$(others "$active" | tail -n 1)
  in_node "$third" touch /run/lab/hold.removed
  first_net=$SERVICE_NET second_net=$CLUSTER_NET add_node "$third" "$third" --replication-port 7811
}
