# Functions for the scenarios that upgrade the stack `drover`, and take it back.
# shellcheck shell=bash source=/dev/null
. "$LAB/stack/drover/settings.sh"

query() { drover_in "$(a_node)" "$@"; }
change() { query "$@" >&2 || complain "\`drover $1 $2\` has failed"; }
has_rejoined() { stack joined "$1" && [[ $(drover_in "$1" status) != *"has no vote"* ]]; }

# restart_with PROGRAM MACHINE: replaces the daemon while its services keep running, and waits until it has its vote.
restart_with() {
  stack restart "$2" "$1"
  within 120 has_rejoined "$2" || complain "the daemon of \`$2\` does not join with \`$1\`"
}

# Follows docs/upgrade.md.
go_back() {
  local machine
  change property set maintenance-mode=true
  for machine in $(machine_names); do
    restart_with "$FIRST" "$machine"
  done
  change property unset maintenance-mode
}

runs_anew() { [[ $(active) =~ ^$1\ ([0-9]+)$ && ${BASH_REMATCH[0]} != "$active $active_pid" ]]; }

# await_start_on PATTERN: waits for a new server on a node whose name matches, and makes it the active one.
await_start_on() {
  if ! { within 60 runs_anew "$1" && within 60 stack ready; }; then
    complain "the service does not start on \`$1\`"
  fi
  read -r active active_pid < <(active)
}

# Prints the latest start, stop or change of role of each resource on each node, with its time.
list_last_changes() {
  in_node "$(a_node)" /var/lib/drover/agents/bin/cibadmin --query | python3 -c '
import sys, xml.etree.ElementTree as xml
for node in xml.parse(sys.stdin).iter("node_state"):
    for record in node.iter("lrm_rsc_op"):
        if record.get("operation") != "monitor":
            print(node.get("uname"), *map(record.get, ["id", "operation", "call-id", "last-rc-change"]))' | sort
}

# require_same WHAT BEFORE COMMAND…
require_same() {
  if [ -z "$2" ] || ! diff <(echo "$2") <("${@:3}") >&2; then
    complain "the $1 were not kept"
  fi
}
