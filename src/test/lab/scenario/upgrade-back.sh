# All machines are upgraded, and then go back as docs/upgrade.md says. Meanwhile the service has failed on two nodes, and the
# cluster has had a file that release 0.4.0 cannot read. No resource restarts, and failures and configuration are kept.
from=older
expect=kept timeout=20 fenceable=''
. "$LAB/stack/drover/settings.sh"

query() { drover_in "$(a_node)" "$@"; }
change() { query "$@" >&2 || complain "\`drover $1 $2\` has failed"; }
has_rejoined() { stack joined "$1" && [[ $(drover_in "$1" status) != *"has no vote"* ]]; }
downgrade_all() {
  local machine
  for machine in $(machine_names); do
    stack downgrade "$machine"
    within 120 has_rejoined "$machine" || complain "the older daemon of \`$machine\` does not join"
  done
}
runs_anew() { [[ $(active) =~ ^$1\ ([0-9]+)$ && ${BASH_REMATCH[0]} != "$active $active_pid" ]]; }
await_start_on() {
  within 60 runs_anew "$1" && within 60 stack ready || complain "the service does not start on \`$1\`"
  read -r active active_pid < <(active)
}
fail_service() {
  in_node "$active" kill -9 "$active_pid"
  await_start_on "$active"
}
# Prints a line for each fail count and each failed operation.
list_failures() {
  query status --output-as=json | python3 -c '
import json, sys
status = json.load(sys.stdin)
for failure in status["failures"] + status["failedOperations"]:
    print(json.dumps(failure, sort_keys=True))' | sort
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
require_same() { [ -n "$2" ] && diff <(echo "$2") <("${@:3}") >&2 || complain "the $1 were not kept"; }

prepare() {
  local other
  upgrade $(others "$active") "$active"
  read -r active active_pid < <(active)
  fail_service
  other=$(node_names | grep -vxm 1 "$active")
  change resource move service "$other"
  await_start_on "$other"
  fail_service
  sed -i '/primitive: once/,/operations:/s/timeout: 60s/timeout: 1m30s/' "$CONFIGURATION"
  change config apply "$CONFIGURATION"
}
event() {
  failures_before=$(list_failures)
  [ "$(wc -l <<<"$failures_before")" -eq 4 ] || complain "expected two fail counts and two failed operations"
  changes_before=$(list_last_changes)
  # An edit depends on the file before it, which the older release would reject.
  change resource update once op stop timeout=90s
  file_before=$(query config show)
  change property set maintenance-mode=true
  downgrade_all
  change property unset maintenance-mode
}
restore() {
  require_same failures "$failures_before" list_failures
  require_same "last operations" "$changes_before" list_last_changes
  require_same settings "$file_before" query config show
  # The older release monitors the service again.
  fail_service
}
