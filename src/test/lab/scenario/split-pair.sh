# The members of a pair are separated, and the client still reaches both. The active one must survive without an outage.
# shellcheck shell=bash disable=SC2034,SC2154
nodes=2
expect=steady timeout=${STACK_SPLIT_WATCH:-6}
prepare() {
  # The runs alternate between the members.
  stack standby "$active"
  await_takeover
  stack unstandby "$active"
  settle || complain "the cluster does not become idle after the move"
  read -r active active_pid < <(active)
}
event() {
  fenceable=$(others "$active")
  link part "$active" "$fenceable"
}
restore() { [ -n "$(fenced_since "$since")" ] || complain "nobody was fenced"; }
