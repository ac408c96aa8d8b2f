# Both members took over. The disk of the winner failed, and the loser dropped the only log that could be written.
seed 8200366, members 2, workers 0, two-links, network-check, snapshots, safe-twice
61.1s separate n1 n2 for 15.8s
61.4s configure n1 parameters=2
70s read-only-disk host for 215s
80.6s kill-service host web
275.6s separate n1 n2 for 21.9s
480s power-loss n1 for 42s
496.9s isolate n2 for 12.3s
518.7s set-attribute n2
519.7s power-loss n2
reaches "lost and not fenced"
reaches "has taken over without fencing, and its history is kept: this member stops"
reaches "takes over without fencing: * cannot write to /data: Read-only file system"
