# The cut-off member lacks the new configuration, and relies on the delay of the old one.
seed 5203556, members 2, workers 0, priority-delay, network-check, snapshots, ordered-clones, turns
60s on fencing pause-daemon subject for 20.7s
60.1s isolate host for 215s
60.2s configure leader base+rename
reaches "may be fencing this member too: its fencing waits 25 s instead of 15 s"
reaches "fencing * done"
