# Guards no fix: the steps missed the situation below with this seed and the next four.
# The stop of a connection waits for a probe, which finds a service. The healthy remote node was fenced.
seed 4300399, members 2, workers 2, two-links, anti-colocation, slow-agents, priority-delay, snapshots, power-check, remote-node, reconnect-interval, guest-node, spare-machines
60.1s wipe-disk n2
60.5s on voter-change power-loss leader for 3.6s
60.8s on voter-change isolate subject for 215s
65.2s kill-daemon n2
70.9s restart n2
71.2s configure leader base+ban=w1+ban-undiscovered=n1
74.8s configure leader base+agent=other
75.8s change-nodes w2 readdress
79.199s on voter-change pause-daemon subject for 18.4s
79.2s change-nodes v1 add
274.6s on fault configure leader base+prefer=n1
280s lose-packets leader for 215s
285s on fencing cleanup n1 w1
290.099s on voter-change pause-daemon subject for 15.5s
290.1s change-nodes m1 add
299.7s kill-service host web
322.8s follow-status leader
480s on fault device-acts-silently n1 for 24.9s
480s on voter-change crash-loop w1
480s on fencing move leader web
485.7s configure leader base+maintenance=true
490.6s crash-loop w2
491.7s move-if-unmanaged w1 web
493.4s device-acts-silently w1
493.7s shut-down w1 for 13.1s
494.7s configure leader base+maintenance=true+parameters=3
501.8s change-nodes m1 add
510.2s configure-for-good leader base+parameters=3
