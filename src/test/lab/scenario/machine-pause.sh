# Each node in turn stands still for 15 s, and its kernel answers nothing.
node_timeout=20s
expect=kept timeout=10 longest=20 fenceable=''
event() {
  local node
  for node in $(node_names); do
    link cut "$node" all
    in_node "$node" kill -STOP -- -1
    sleep 15
    link restore "$node" all
    in_node "$node" kill -CONT -- -1
    sleep 10
  done
}
