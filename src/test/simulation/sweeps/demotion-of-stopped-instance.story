# Guards no fix: the steps missed the situation below with this seed and the next four.
# A node had stopped its instance without a leader. The demotion that the leader repeated was listed as failed.
seed 102023, members 4, workers 0, promotable, slow-agents, device-delay, priority-delay, network-check, snapshots
60s on fencing kill-daemon subject
60s on operation shut-down leader for 1.9s
60s on daemon-start fade-link subject 0 for 2.8s
60s on fencing cleanup leader db
61.5s shut-down n4 for 20.8s
75.9s fade-link n4 0 for 3.4s
77.3s fade-link n1 0 for 17.7s
