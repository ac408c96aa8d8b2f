# Only the backup of a pair is upgraded. The older node loses power and returns, and then the upgraded one loses power.
# shellcheck shell=bash disable=SC2034
from=older
nodes=2
expect=moved timeout=90
prepare() {
  local upgraded
  upgraded=$(others "$active")
  upgrade "$upgraded"
  power off "$active"
  await_takeover
  settle || complain "the older node does not return"
  read -r active active_pid < <(active)
  [ "$active" = "$upgraded" ] || complain "the service does not run on the upgraded node"
}
event() { power off "$active"; }
