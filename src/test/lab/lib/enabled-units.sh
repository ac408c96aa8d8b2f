# A pair as ICON's guide for Pacemaker sets it up, with enabled units and no option of Drover's: sourced by `pair-defaults` and
# `pair-upgrade`.
# shellcheck shell=bash
TIMEOUT=100
STOP_SECONDS=60

pair() { in_client "$FIRST" "$@" --site "$DROVER_SITE"; }
events() { pair events | tr -s ' \n' ' '; }
has_state() { [ "$(in_node "$1" systemctl is-active "$2")" = "$3" ]; }
is_guarded() { in_node "$1" systemctl show --value -p DropInPaths "$2" | grep -q zz-drover-guard; }
is_unguarded() { ! is_guarded "$@"; }
count_starts() { grep -c "$1" "$LAB_RUN/shared/starts"; }
has_started_again() { [ "$(count_starts "$1")" -gt "$2" ]; }
swap_roles() { read -r active backup <<<"$backup $active"; }
settle() {
  within "$TIMEOUT" has_state "$active" peer active && within "$TIMEOUT" has_state "$active" web active &&
    within "$TIMEOUT" has_state "$backup" ctz active
}
is_advised() { in_node "$1" journalctl --no-pager -u "$2" | grep -F "drover resource unguard $2"; }

# install_unit NODE NAME LINE…
install_unit() {
  local file=$LAB_RUN/nodes/$1/disk/upper/etc/systemd/system/$2
  rm -f "$file"
  printf '%s\n' "${@:3}" >"$file"
}

install_units() {
  local launcher=('[Install]' WantedBy=lab.target '[Service]' Type=oneshot RemainAfterExit=yes)
  install_unit "$1" container.service '[Service]' 'ExecStart=/bin/sleep infinity' \
    "ExecStartPre=/bin/sh -c 'echo $1 >>/run/lab/shared/starts'"
  install_unit "$1" peer.service "${launcher[@]}" 'ExecStart=/usr/bin/systemctl start container' 'ExecStop=/usr/bin/systemctl stop container'
  install_unit "$1" ctz.service "${launcher[@]}" ExecStart=/bin/true ExecStop=/bin/true
  # It needs some seconds until it is healthy, which is longer than its check tolerates.
  install_unit "$1" web.service '[Service]' RuntimeDirectory=web "ExecStart=/bin/sh -c 'sleep 4; touch /run/web/up; exec sleep infinity'" \
    "ExecStop=/bin/sh -c '[ ! -e /run/stops-slowly ] || sleep $STOP_SECONDS'"
  install_unit "$1" systemd-journald.service '[Service]' Type=notify ExecStart=/lib/systemd/systemd-journald StandardOutput=null
}

write_cluster_file() {
  cat >"$LAB_RUN/shared/cluster.yaml" <<YAML
options: {x-suppress-signer-without-handover: It signs nothing.}
nodes: [pcmk1, pcmk2]
defaults: {resource: {resource-stickiness: 100}}
resources:
  - group: Peer
    members:
      - {primitive: VIP1, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: $PUBLIC_NET.11, cidr_netmask: 24}, operations: {monitor: 10s}}
      - {primitive: peerservice, agent: "service:peer", operations: {monitor: 1min}}
      - primitive: web
        agent: systemd:web
        operations: {monitor: 1s}
        checks: {up: {command: /usr/bin/test -e /run/web/up, interval: 1s, failures: 2}}
  - group: Ctz
    members:
      - {primitive: VIP2, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: $PUBLIC_NET.12, cidr_netmask: 24}, operations: {monitor: 10s}}
      - {primitive: ctzservice, agent: "service:ctz", operations: {monitor: 1min}}
  - {primitive: fence-pcmk1, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: pcmk1, ip: 192.0.2.201}}
  - {primitive: fence-pcmk2, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: pcmk2, ip: 192.0.2.202}}
constraints:
  - {colocate: Ctz, with: Peer, score: -INFINITY, influence: false}
  - {locate: Peer, on: pcmk1, score: 10}
YAML
}

# The fencing turns the machine on again, which stays in its firmware until the takeover.
lose_power_and_return() {
  touch "$LAB_RUN/shared/hold/$active"
  power off "$active"
  swap_roles
  within "$TIMEOUT" has_state "$active" peer active || return
  rm "$LAB_RUN/shared/hold/$backup"
  has_power "$backup" || power on "$backup"
}

# start_pair [COMMAND…]: creates the cluster. The command runs for each node before its first boot.
start_pair() {
  local node
  in_client ip addr add "$PUBLIC_NET.250/24" dev service
  stack prepare
  for node in $(node_names); do
    install_units "$node"
    (($# == 0)) || "$@" "$node"
  done
  write_cluster_file
  all_on
  within "$TIMEOUT" pair status >/dev/null 2>&1
  for node in $(node_names); do in_node "$node" systemctl enable --quiet peer ctz; done
  # The lab's fence agent lacks the parameters of the real one.
  within "$TIMEOUT" pair config apply --force "$LAB_RUN/shared/cluster.yaml" >&2
  active=pcmk1 backup=pcmk2
  settle
  within "$TIMEOUT" in_node "$active" test -e /run/web/up
}

run_steps() {
  local step
  for step; do
    if "$step" >>"$LAB_RUN/steps.log" 2>&1; then
      echo "$step: ok"
    else
      echo "$step: the cluster did not reach the expected state"
      tail "$LAB_RUN/steps.log" >&2
      stack show >&2
      exit 1
    fi
  done
}
