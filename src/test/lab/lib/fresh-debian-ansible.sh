# Prepares the machines and an inventory for Ansible, which runs outside the nodes: sourced by `fresh-debian`.
# shellcheck shell=bash

CHECKOUT=${DROVER%/*}
export LC_ALL=C.UTF-8 ANSIBLE_HOME=$LAB_RUN/ansible ANSIBLE_INVENTORY=$LAB_RUN/inventory.yml ANSIBLE_PIPELINING=1
export ANSIBLE_DISPLAY_SKIPPED_HOSTS=0 ANSIBLE_CONFIG=$LAB_RUN/ansible.cfg
# by default Ansible polls its workers every millisecond
printf '[defaults]\ninternal_poll_interval = 0.02\n' >"$ANSIBLE_CONFIG"

# play PLAYBOOK OPTION…: runs it, and leaves its output in play.log.
play() {
  ansible-playbook "$CHECKOUT/packaging/ansible/$1" "${@:2}" </dev/null 2>&1 |
    tee "$LAB_RUN/play.log" | tee -a "$LAB_RUN/ansible.log"
}
# changes COUNT PLAYBOOK OPTION…: fails unless the run succeeds, and reports changes on that many hosts.
changes() { play "${@:2}" && is "$(grep -c ' changed=[1-9]' "$LAB_RUN/play.log")" "$1"; }
# refuses TEXT PLAYBOOK OPTION…: fails unless the run fails with that text.
refuses() { ! play "${@:2}" && grep -q -- "$1" "$LAB_RUN/play.log"; }

on_all() { for node in $(node_names); do in_node "$node" "$@" || return; done; }
is_fresh() { [ ! -e "$MADE" ] && on_all test ! -e /etc/drover -a ! -e /usr/bin/drover; }
shows() { grep -- "$2" <(drover_on pcmk1 "$1" show); }
describe_cluster() {
  on_all sh -c 'systemctl show --property=MainPID drover && find /etc/drover /usr/share/drover/drover.jar -type f -exec cksum {} +' &&
    drover_on pcmk1 config show && drover_on pcmk1 policy show
}
# leaves_alone COMMAND…: fails if it restarts a daemon, or changes files, the configuration or the policy.
leaves_alone() {
  local before
  before=$(describe_cluster) && "$@" && diff <(echo "$before") <(describe_cluster)
}
# restarts_in_turn COMMAND…: fails unless each daemon is restarted, and is ready before the next one stops.
restarts_in_turn() {
  local since
  since=$(python3 -c 'import time; print(time.monotonic_ns() // 1000)')
  "$@" || return
  {
    echo "$since"
    on_all sh -c 'for event in Exit Enter; do systemctl show --value --property=Active${event}TimestampMonotonic drover; done'
  } | sort --check --numeric-sort
}
# check_requests TIME: checks that one server has answered all requests since then, and that no node was fenced.
check_requests() {
  local answers
  answers=$(head -n -1 "$ANSWERS" | awk -v since="$1" '$1 >= since { print $3, $4 }')
  check "one process answered all $(wc -l <<<"$answers") requests" is "$(sort -u <<<"$answers")" "$(active || echo a server)"
  check "no node was turned off" is "$(awk '$4 == "off"' "$LAB_RUN/power")" ''
}

# the password of the management controllers, and one that no other text contains
TOKEN=token-$RANDOM-$RANDOM
echo secret >"$LAB_RUN/ipmi"
echo "$TOKEN" >"$LAB_RUN/token"
echo "vault-$RANDOM" >"$LAB_RUN/vault-password"
export ANSIBLE_VAULT_PASSWORD_FILE=$LAB_RUN/vault-password
ansible-vault encrypt "$LAB_RUN/token" </dev/null 2>&1 | cat >>"$LAB_RUN/ansible.log"

cat >"$ANSIBLE_INVENTORY" <<INVENTORY
drover:
  hosts:
$(for n in $(seq "$LAB_NODES"); do
  echo "    pcmk$n: {ansible_host: $PAGE_NET.$n, drover_addresses: [$PAGE_NET.$n, $CLUSTER_NET.$n]}"
done)
  vars:
    ansible_python_interpreter: /usr/bin/python3
    ansible_user: root
    ansible_ssh_private_key_file: $DEBIAN/root/root/.ssh/id_ed25519
    ansible_ssh_common_args: -F none -o UserKnownHostsFile=$DEBIAN/root/root/.ssh/known_hosts -o UpdateHostKeys=no
    drover_cluster: validators
    drover_directory: $MADE
    drover_program: $LAB_RUN/control/usr/bin/drover
    drover_package: $PACKAGE
    drover_update_cache: false
    drover_init_options: [--reach, $PAGE_NET.254]
    drover_operators: {ann: read}
    drover_secret_files: {ipmi: $LAB_RUN/ipmi, token: $LAB_RUN/token}
    drover_configuration: $LAB/stack/fresh-debian/cluster.yaml.j2
    drover_policy: $CHECKOUT/docs/policies/wait-after-fencing
    # all nodes and Ansible share the processors of one machine
    slow_machine: {grace-periods: {restart: 60s, boot: 60s}, heartbeat: {interval: 1s}, election: {min: 2s, max: 4s}}
    drover_site_settings: "{{ slow_machine | combine(settings | default({})) }}"
INVENTORY
dpkg-deb --extract "$PACKAGE" "$LAB_RUN/control"
# the link points to this machine's /var/cache
rm "$LAB_RUN/control/usr/share/drover/cache"
# the packages that the agents recommend take minutes to install
on_all sh -c 'echo "APT::Install-Recommends false;" >/etc/apt/apt.conf.d/lab'
check "the machines get Python and the agents" on_all apt-get install --yes python3 resource-agents fence-agents ipmitool
in_node pcmk1 systemctl --quiet disable --now validator
check "check mode reports changes on fresh machines" changes "$LAB_NODES" cluster.yml --check --diff
check "it has created nothing" is_fresh
