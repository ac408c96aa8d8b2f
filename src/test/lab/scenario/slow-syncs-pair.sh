# Each sync takes 2 s, and the backup of a pair loses power. The survivor leads and keeps its service.
# shellcheck shell=bash disable=SC2034,SC2154 source=/dev/null
stack=drover
nodes=2
expect=kept timeout=5 sync_millis=2000
. "$LAB/lib/slow-syncs.sh"
event() {
  victim=$(others "$active")
  fenceable=$victim
  expect_new_leader 120 power off "$victim"
}
