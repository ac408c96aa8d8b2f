# PostgreSQL on a pair, with a second fencing level and the default mode of replication. Only for the stack `drover`.
# nodes: 2
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=postgresql-pair-sync.sh
. "$LAB/database/postgresql-pair-sync.sh"
# shellcheck source=../lib/alone-steps.sh
. "$LAB/lib/alone-steps.sh"
steps=(start ready reboot-standby-cleanly reboot-primary-cleanly off-standby-and-continue reboot-as-standby-connects)
steps+=(reboot-as-waiting-begins reboot-after-return off-while-alone off-and-continue switchover kill restart ready)
steps+=(off-in-bulk-load off-standby-in-bulk-load reboot-in-promotion off-former-primary-in-promotion reboot-for-patches reboot-after-ended-wait)
steps+=(leave-after-maintenance ready restore-database ready)
lossless=${steps[*]}

# Each device becomes a management controller, and gets an outlet as its second level.
edit_configuration() {
  local node outlets='' levels=fencing:
  for node in $(node_names); do
    outlets+="\n  - {primitive: outlet-$node, agent: 'stonith:fence_lab', options: {failure-timeout: 2min},"
    outlets+="\n     parameters: {pcmk_host_list: $node, ip: $POWER_ADDRESS, plug: $node}}"
    levels+=$'\n'"  - {node: $node, level: 1, devices: [fence-$node]}"$'\n'"  - {node: $node, level: 2, devices: [outlet-$node]}"
  done
  sed -i -e '/^ *replication:/d' -e '/x-suppress-fencing-shares-power/,+1d' -e 's/plug: node[0-9]/&, controller: 1/' \
    -e "s/^resources:/&$outlets/" "$1"
  echo "$levels" >>"$1"
}
