# Functions for scenarios that change the nodes of the stack `drover`, as docs/maintenance.md describes.
# shellcheck shell=bash
. "$LAB/stack/drover/settings.sh"

# Replication uses the first address of a node.
node_argument() { echo "$1=${first_net:-$CLUSTER_NET}.$(node_number "$1"),${second_net:-$SERVICE_NET}.$(node_number "$1")"; }

# remove_node NODE: the hold file stands for systemd, which does not restart a daemon that it has stopped.
remove_node() {
  in_node "$1" touch /run/lab/hold.removed
  "$DROVER" cluster node remove "$1" "$MADE" --timeout 90 >&2
}

# add_node NODE [OLD [OPTION…]]: adds a node, or replaces OLD by it. The second run of the command waits for it.
add_node() {
  local command=("$DROVER" cluster node add "$(node_argument "$1")" "$MADE")
  [ $# = 1 ] || command=("$DROVER" cluster node replace "$2" "$(node_argument "$1")" "$MADE" "${@:3}")
  "${command[@]}" >&2 || return
  tar -C "$MADE/$1" -c . | in_node "$1" bash -c '
    mv /etc/drover /etc/drover.old && mkdir /etc/drover && tar -C /etc/drover -x &&
      mv /etc/drover.old/program /etc/drover && rm -rf /etc/drover.old /run/lab/hold.removed' || return
  "${command[@]}" --wait --timeout 120 >&2
}

# lose_node NODE: turns a node off, waits until it is fenced, and leaves it off.
lose_node() {
  local since
  since=$(now)
  power off "$1"
  within 60 was_fenced "$1" "$since" && within 60 "$DROVER" config show --site "$DROVER_SITE"
}
was_fenced() { [[ " $(fenced_since "$2") " = *" $1 "* ]]; }
