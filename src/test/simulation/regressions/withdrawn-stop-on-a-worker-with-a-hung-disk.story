# The disk of a worker node hangs while it stops a service. The standby ends, and the leader changes. The new leader has no
# report of the node and no operation for it, so it must fence the node for its silence.
seed 208190093, members 2, workers 2, node-timeout
99s on assignment hang-disk subject all for 400s
100s standby w2 for 4s
110s kill-daemon leader for 2s
reaches "w2 counts as lost: its daemon does not report"
