# Upgrades a cluster from $EARLIER_PACKAGE with Ansible: sourced by `fresh-debian`, after the part `ansible`.
# shellcheck shell=bash

# The role needs newer commands for a configuration and a policy.
create_earlier_cluster() {
  play cluster.yml -e "drover_package=$EARLIER_PACKAGE drover_configuration= drover_policy=" &&
    ansible pcmk1 -m template -a 'src={{ drover_configuration }} dest=/root/cluster.yaml' </dev/null &&
    drover_on pcmk1 config apply /root/cluster.yaml && drover_on pcmk1 cluster wait 2min && within 10 active
}
have_new_program() {
  is "$(on_all sh -c 'cksum </usr/share/drover/drover.jar' | sort -u)" "$(cksum <"$LAB_RUN/control/usr/share/drover/drover.jar")"
}

sed -i 's/drover_policy: .*/drover_policy: built-in/' "$ANSIBLE_INVENTORY"
check "the earlier release runs the validator" create_earlier_cluster
since=$(now)
check "check mode only reports the upgrade" leaves_alone changes "$LAB_NODES" upgrade.yml --check
spare=pcmk$LAB_NODES
[[ $(active) != "$spare"* ]] || spare=pcmk$((LAB_NODES - 1))
in_node "$spare" systemctl stop drover
check "no upgrade begins while a node is down" leaves_alone refuses 'all nodes are online' upgrade.yml -e drover_wait_seconds=1
in_node "$spare" systemctl start drover
check "the upgrade restarts one daemon at a time" restarts_in_turn changes "$LAB_NODES" upgrade.yml
check "all nodes have the new program" have_new_program
check "a second upgrade changes nothing" changes 0 upgrade.yml
check_requests "$since"
