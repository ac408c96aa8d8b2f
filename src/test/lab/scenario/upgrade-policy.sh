# A policy with former names keeps the service off the node that it prefers. All machines are upgraded one by one, without
# maintenance, and then go back. No resource restarts, and each release uses the policy. A second policy is applied beside the
# members of the last release, and rolled back once all are upgraded.
# shellcheck shell=bash disable=SC2034,SC2154 source=/dev/null
from=older
expect=kept timeout=20 fenceable=''
. "$LAB/lib/upgrade-steps.sh"

write_policy() {
  mkdir -p "$1/3-score"
  cat >"$1/policy.yaml" <<'YAML'
disable:
  - An instance of a clone is a little sticky where nothing else is said
YAML
  cat >"$1/3-score/ban.drl" <<DRL
// Keeps the service off the node that it prefers.

import dev.drover.model.Score;
import dev.drover.model.fact.*;

rule "The service never runs on $preferred"
when
  Resource(\$r : id, top == "service")
then
  insertLogical(new Weight(\$r, "$preferred", Score.MINUS_INFINITY, "the policy"));
end
DRL
}

# Has the same effect, in the names of both releases.
apply_second_policy() {
  cp -r "$LAB_RUN/policy" "$LAB_RUN/second"
  : >"$LAB_RUN/second/policy.yaml"
  sed -i 's/ top == / outermost == /; s/new Weight(\(.*\), Score.MINUS_INFINITY, "the policy")/new AvoidsNode(\1, "the second policy")/' \
    "$LAB_RUN/second/3-score/ban.drl"
  drover_in "$1" policy apply --message 'during the upgrade' "$LAB_RUN/second" >&2 || complain "\`$1\` cannot apply the second policy"
}

has_both_revisions() { [ "$(query policy history --output-as=json | grep -c '"revision" : "[0-9a-f]*"')" = 2 ]; }

roll_back() {
  within 30 has_both_revisions || complain "the history lacks the policy of the last release"
  change policy rollback
  [[ $(query policy show --output-as=json) == *'new Weight('* ]] || complain "the rollback has not restored the first policy"
}

# Rules that cannot be loaded would keep the service in its place too, so only the status tells the difference.
require_policy_in_use() {
  local machine status
  for machine in $(machine_names); do
    status=$(drover_in "$machine" status --output-as=json) || complain "\`$machine\` shows no status $1"
    [[ $status != *'"rules-failed"'* ]] || complain "\`$machine\` reports that the policy fails $1"
  done
}

prepare() {
  preferred=$active
  change constraint location service prefers "$preferred=1000"
  write_policy "$LAB_RUN/policy"
  change policy apply "$LAB_RUN/policy"
  await_start_on "($(others "$preferred" | paste -sd'|'))"
}
event() {
  local machine
  changes_before=$(list_last_changes)
  for machine in $(others "$active") "$active"; do
    restart_with "$DROVER" "$machine"
    [ -d "$LAB_RUN/second" ] || apply_second_policy "$machine"
    require_policy_in_use "after the upgrade of \`$machine\`"
  done
  roll_back
  change cluster wait 60s
  go_back
  change cluster wait 60s
  require_policy_in_use "after the way back"
}
restore() {
  require_same "last operations" "$changes_before" list_last_changes
  # This shows that only the policy has kept the service away.
  change policy apply --built-in
  await_start_on "$preferred"
}
