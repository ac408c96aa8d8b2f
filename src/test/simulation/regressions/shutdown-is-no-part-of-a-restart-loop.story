# A member with a read-only disk is shut down. Minutes later, two crashes follow.
seed 3890804, members 3, workers 0, two-links, fencing-off, network-check
25s configure-for-good n1 base+node-action-limit=1
70s read-only-disk n1 for 215s
90.4s kill-service host web
100s power-on n1
100s power-on n2
100s power-on n3
270s on election move subject web
270s on fault fade-link subject 0 for 21.9s
272.3s move n2 web
284.1s shut-down n1 for 215s
289.6s move n1 web
291.3s kill-daemon n3
490s crash-loop n1
496.1s kill-service host web
520s power-on n1
520s power-on n2
520s power-on n3
reaches "cannot write to /data: Read-only file system"
reaches "requests its shutdown"
reaches "counts as lost: its daemon keeps restarting"
