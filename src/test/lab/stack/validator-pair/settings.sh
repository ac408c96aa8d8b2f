# Settings of the validator pair in addition to those of the stack `drover`.
# shellcheck shell=bash
. "$LAB/stack/drover/settings.sh"
# the network of VIP1 and VIP2
PUBLIC_NET=192.0.2
# a file with the name of a node holds the node in its firmware
HOLD=/run/lab/shared/hold
CLUSTER_FILE=$(dirname "$DROVER")/scenarios/validator-pair/cluster.yaml

# without_keys FILE: prints the path of a copy of a cluster file that states a remote signer, because the lab's clients have no keys.
without_keys() {
  sed -e 's/x-drover-validator-address: .*/x-drover-remote-signer: true/' -e /x-drover-follower-key-file/d "$1" \
    >"$LAB_RUN/shared/without-keys.yaml"
  echo "$LAB_RUN/shared/without-keys.yaml"
}
