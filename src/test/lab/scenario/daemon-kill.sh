# The daemon of the active node is killed. The service keeps running, and no failure is reported afterwards.
stack=drover
expect=kept timeout=5 fenceable=''
event() { kill_daemon "$active"; }
restore() { within 20 stack healthy || complain "the status reports a problem"; }
