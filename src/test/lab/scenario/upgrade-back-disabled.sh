# All machines are upgraded, a signer is disabled, and they go back as docs/upgrade.md says. The signer stays stopped until the
# older release enables it, also when the file is applied. Then its node loses power, and it fails over.
from=older
expect=kept timeout=20 fenceable=''
. "$LAB/lib/upgrade-steps.sh"

# Its chain makes a block whenever somebody asks.
add_signer() {
  cat >>"$CONFIGURATION" <<'YAML'
  - primitive: signer
    agent: ocf:heartbeat:Dummy
    options:
      x-drover-handover-margin: 2s
      x-suppress-signer-without-key-check: It has no key.
      x-suppress-signer-without-data-directory: It has no database.
    operations: {monitor: 5s}
  - clone: followers
    of:
      primitive: follower
      agent: ocf:heartbeat:Dummy
      operations: {monitor: 5s}
      checks:
        block: {command: "date +%s%6N", block-time: icon, interval: 1s}
YAML
  change config apply "$CONFIGURATION"
}
# Prints the nodes on which the signer's agent has started it.
signer_nodes() {
  local node
  for node in $(node_names); do
    if has_power "$node" && in_node "$node" test -e /run/resource-agents/Dummy-signer.state; then echo "$node"; fi
  done
}
signs_once() { [ "$(signer_nodes | wc -l)" -eq 1 ]; }
signs_beside() { signs_once && [ "$(signer_nodes)" != "$1" ]; }
list_signer_changes() { list_last_changes | grep ' signer_'; }
# Waits for longer than a handover takes.
require_stopped() {
  sleep 6
  [ -z "$(signer_nodes)" ] || complain "the disabled signer runs $1"
}

prepare() {
  local idle_nodes
  mapfile -t idle_nodes < <(others "$active")
  upgrade "${idle_nodes[@]}" "$active"
  add_signer
  within 60 signs_once || complain "the signer does not start"
  change resource disable signer --wait=1min
  change config apply "$CONFIGURATION"
  require_stopped "after its file was applied"
  read -r active active_pid < <(active)
}
event() {
  changes_before=$(list_signer_changes)
  go_back
}
restore() {
  change config apply "$CONFIGURATION"
  require_stopped "under the older release"
  require_same "signer's last operations" "$changes_before" list_signer_changes
  change resource enable signer
  within 60 signs_once || complain "the older release does not enable the signer"
  fenceable=$(signer_nodes)
  power off "$fenceable"
  within 90 signs_beside "$fenceable" || complain "the signer does not fail over"
}
