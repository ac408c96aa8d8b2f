# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member without quorum had missed a maintenance, and stopped an address underneath a service that was started by hand.
seed 6308273, members 3, workers 0, two-links, device-delay, priority-delay, network-check, power-check, validator
25s configure-for-good n1 base+resource-stickiness=100+on-fail=fence+start-failure-is-fatal=false+migration-threshold=3
60s on election shut-down n2 for 0.9s
260.8s configure leader base+resource-stickiness=100+on-fail=fence+start-failure-is-fatal=false+migration-threshold=3+maintenance-mode=true
266.8s move-if-unmanaged n2 web
268.8s shut-down n2 for 17.4s
269.8s configure leader base+resource-stickiness=100+on-fail=fence+start-failure-is-fatal=false+migration-threshold=3+maintenance-mode=true+rename+parameters=3
277.9s configure-for-good leader base+resource-stickiness=100+on-fail=fence+start-failure-is-fatal=false+migration-threshold=3+rename+parameters=3
280s block-replication leader for 215s
292.1s kill-service host web
480s on fencing cleanup leader spare
480.1s kill-daemon leader
480.3s on election pause-daemon subject for 31s
483.8s configure leader base+resource-stickiness=100+on-fail=fence+start-failure-is-fatal=false+migration-threshold=3+maintenance=true
489.8s move-if-unmanaged n1 web
