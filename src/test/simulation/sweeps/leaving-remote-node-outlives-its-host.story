# Guards no fix: the steps missed the situation below with this seed and the next four.
# The host of its connection is fenced while a remote node shuts down.
seed 5320983, members 3, workers 1, two-links, remote-node, spare-machines, ordered-clones
51.999s on voter-change power-loss leader for 6.5s
52s change-nodes r add
60s device-fails n2 for 215s
60s on operation power-loss subject for 0.8s
60s on fencing cleanup leader queue
60.1s standby n2 for 215s
66.8s cleanup n2 w1
69.3s configure leader base+is-managed=false
71.6s agent-hangs leader stop for 33.5s
73.2s agent-hangs leader demote for 7.8s
75.3s move-if-unmanaged w1 web
77.3s shut-down w1 for 27.6s
89.8s configure-for-good leader base
