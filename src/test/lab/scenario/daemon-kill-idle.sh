# The daemon of an idle node is killed. The service keeps running, and no failure is reported afterwards.
# shellcheck shell=bash disable=SC2034,SC2154
stack=drover
expect=kept timeout=5 fenceable=''
event() { kill_daemon "$(others "$active" | sed -n 1p)"; }
restore() { within 20 stack healthy || complain "the status reports a problem"; }
