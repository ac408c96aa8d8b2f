# The active node is separated from the others. Its links stay up, and the client still reaches it.
votes=3
expect=moved timeout=90
event() { link part "$active" "$(others "$active" | paste -sd,)"; }
# Without fencing, the survivor of two servers may be the one without the lock, and the next run would notice nothing.
restore() { [ -n "$(fenced_since "$since")" ] || all_off; }
