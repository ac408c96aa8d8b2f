# Each sync takes 0.6 s, and the leader loses power. Another leader follows, and the service on another node keeps running.
# shellcheck shell=bash disable=SC2034 source=/dev/null
stack=drover
nodes=3
expect=kept timeout=15 sync_millis=600
. "$LAB/lib/slow-syncs.sh"
