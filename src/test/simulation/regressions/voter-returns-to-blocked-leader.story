# The disk of the leader hangs while another member is off. The leader must resign when that member is back.
seed 4300710, members 2, workers 1, witness, two-links, group, slow-agents, priority-delay, snapshots, guest-node, live-migration, spare-machines, validator
25s configure-for-good n1 base
54.5s change-nodes leader remove
60s on fencing cleanup leader spare
60s kill-service host web
60.1s standby host for 215s
60.7s on operation kill-daemon subject
62.7s on fencing power-loss w1 for 10.9s
62.7s cleanup n1 vm
66.4s kill-service q spare
74s kill-service host web
75.7s cleanup host disk
271.6s power-loss hypervisor for 21.9s
280s hang-disk leader for 215s
281.1s kill-service host web
282.3s shut-down hypervisor for 10.2s
287.999s on voter-change power-loss subject for 14s
288s change-nodes m1 add
317.4s follow-status leader
