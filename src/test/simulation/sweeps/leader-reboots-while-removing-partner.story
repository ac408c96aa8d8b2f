# Guards no fix: the steps missed the situation below with this seed and the next four.
# The leader of a pair lost power while it removed its partner. Both returned, and neither led.
seed 4100136, members 2, workers 1, two-links, anti-colocation, promotable, device-delay, priority-delay, slow-disks, remote-node, spare-machines
25s configure-for-good n1 base+resource-stickiness=INFINITY+start-failure-is-fatal=false+migration-threshold=3
53.2s change-nodes p1 remove
60s device-fails n2 for 215s
60s on election partition subject w1,n1 for 3.9s
60s on operation agent-fails n1 promote for 5.6s
60s on fencing standby leader for 28.6s
60.1s kill-daemon n2
60.8s on election pause-daemon subject for 31s
61.5s move n2 w1
64.6s confirm-off w1
67.099s on voter-change pause-daemon subject for 3.6s
67.1s change-nodes p1 add
70.6s shut-down n2 for 17.4s
78.3s standby n1 for 19.1s
270s on fencing standby leader for 21.5s
270s agent-fails n2 promote for 3.9s
270s agent-fails w1 promote for 3.3s
270.1s shut-down leader for 215s
270.1s standby primary for 16s
270.6s on election kill-daemon leader
270.8s on election power-loss subject for 4.6s
271.3s change-nodes w1 replace
272.6s restart w1
274.7s maintenance w1 for 13.8s
276.5s standby leader for 4.8s
286s on fencing power-loss w1 for 1.3s
288.8s power-loss w1 for 21.8s
290.8s change-nodes m1 remove
290.9s pause-daemon w1 for 1s
291.9s cut-link w1 0 for 9s
293.5s cut-link n2 1 for 215s
321.7s follow-status leader
480s on fencing cleanup leader web
480.1s shut-down n2 for 5s
481.1s on voter-change power-loss leader for 3.3s
493.5s change-nodes v1 add
