# All links of a pair fail for 12 s, those to the client and the power switch too. No machine may be fenced.
# shellcheck shell=bash disable=SC2034
nodes=2
expect=kept timeout=20 fenceable=''
event() {
  local node
  for node in $(node_names); do link cut "$node" all; done
  sleep 12
  for node in $(node_names); do link restore "$node" all; done
}
