# The validator pair as a workload of lib/migration-steps. A client connects to the peer every 10 ms.
# shellcheck shell=bash

set_up() {
  # Pacemaker has neither health checks nor the handover.
  sed '/^options:/a\  x-suppress-signer-without-handover: It signs nothing.' \
    "$CHECKOUT/src/test/simulation/validators/unprotected/validator-pair.yaml" >"$LAB_RUN/cluster.yaml"
  in_client ip addr add "$PUBLIC_NET.250/24" dev service
  in_client "$LAB/bin/client" "$PUBLIC_NET.11" "$SERVICE_PORT" >"$LAB_RUN/peer-answers" &
}
active_node() { awk 'NF == 4 { node = $3 } END { print node }' "$LAB_RUN/peer-answers"; }
processes() {
  for node in $(node_names); do
    ! has_power "$node" || in_node "$node" pgrep -af once-server | awk -v node="$node" '{ sub(".*/", "", $NF); print $NF "@" node ":" $1 }'
  done | paste -sd' ' || true
}
answers() { awk '{ print $1, NF == 4 ? "ok" : "lost" }' "$LAB_RUN/peer-answers"; }
twice() { cat "$LAB_RUN"/shared/{peer,ctz}/violations 2>/dev/null || true; }
rebuild() { :; }
