# Each sync takes 0.6 s, and the leader's daemon is suspended until another one leads. The service keeps running.
# shellcheck shell=bash disable=SC2034 source=/dev/null
stack=drover
votes=3
expect=kept timeout=15 fenceable='' sync_millis=600
. "$LAB/lib/slow-syncs.sh"
