# Guards no fix: the steps missed the situation below with this seed and the next four.
# A guest's machine was stopped underneath a blocked service and its running provider.
seed 5941990, members 2, workers 2, two-links, slow-agents, device-delay, priority-delay, fencing-off, network-check, slow-disks, remote-node, reconnect-interval, guest-node, spare-machines, validator
25s configure-for-good n1 base+resource-stickiness=INFINITY+migration-threshold=3+on-fail=block
57.2s configure leader base+resource-stickiness=INFINITY+migration-threshold=3+on-fail=block+prefer=n1
59.4s change-nodes w2 remove
60s on daemon-start fade-link subject 0 for 215s
60s on daemon-start power-loss subject for 19.8s
60s on assignment set-transient-attribute w1 w1
60s on operation pause-event-loop n1 for 11.2s
60s on fencing cleanup leader vip2
60.1s kill-and-start-slowly n2 for 9.1s
65.3s move n1 w1
70.1s configure leader base+resource-stickiness=INFINITY+migration-threshold=3+on-fail=block+parameters=5
75.3s drop-sent n2 0 for 3.2s
100s power-on n1
100s power-on n2
100s power-on w1
100s power-on w2
270s on election standby subject for 1s
270s on fencing cleanup leader vip1
270s kill-service host web
271.9s on fault cleanup n1 w2
275.7s change-nodes n2 replace
