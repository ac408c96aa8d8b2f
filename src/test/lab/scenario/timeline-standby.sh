# Like `standby`. The downtime in Drover's timeline must be within a second of the client's.
# shellcheck shell=bash disable=SC2034,SC2154 source=/dev/null
stack=drover
. "$LAB/scenario/standby.sh"
. "$LAB/lib/timeline-steps.sh"
restore() {
  compare_downtime
  stack unstandby "$active"
}
