# PostgreSQL with PAF as a workload of lib/migration-steps. A client writes every 100 ms, and asks each server for its role.
# shellcheck shell=bash

postgresql_page() { "$LAB/bin/follow-page" "$CHECKOUT/scenarios/postgresql/README.md" --section "$@"; }
set_up() {
  sed -E -e 's/stonith:fence_ipmilan/stonith:fence_lab/' \
    -e "s/(pcmk_host_list: ([a-z0-9]+)), ip: [0-9.]+/\\1, ip: $POWER_ADDRESS, plug: \\2/" \
    "$CHECKOUT/scenarios/postgresql/cluster.yaml" >"$LAB_RUN/cluster.yaml"
  postgresql_page 'Set up replication'
  in_client "$LAB/bin/database-client" postgresql &
}
active_node() { awk '$4 == "writable" { node = $3 } END { print node }' "$LAB_RUN/roles"; }
processes() {
  for node in $(node_names); do
    ! has_power "$node" || in_node "$node" pgrep -P 1 -f bin/postgres | sed "s/^/$node:/"
  done | paste -sd' ' || true
}
answers() { awk '{ print $1, $4 == "ok" ? "ok" : "lost" }' "$LAB_RUN/writes"; }
# Prints each answer `writable` between two such answers of another server that was never down or read-only meanwhile.
twice() {
  sort -n "$LAB_RUN/roles" 2>/dev/null | awk '
    $4 != "writable" { delete writable[$3]; delete other[$3]; next }
    $3 in other { print $3 " and " other[$3] " are writable" }
    { for (node in writable) if (node != $3) other[node] = $3; writable[$3] }'
}
rebuild() { postgresql_page 'Rebuild a former primary' --on "$1"; }
