# All machines are upgraded, and then go back as docs/upgrade.md says. Meanwhile the service has failed on two nodes, and the
# cluster file has changed. No resource restarts, and failures and configuration are kept.
from=older
expect=kept timeout=20 fenceable=''
. "$LAB/lib/upgrade-steps.sh"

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
  change resource update once op stop timeout=90s
  file_before=$(query config show)
  go_back
}
restore() {
  require_same failures "$failures_before" list_failures
  require_same "last operations" "$changes_before" list_last_changes
  require_same settings "$file_before" query config show
  # The older release monitors the service again.
  fail_service
}
