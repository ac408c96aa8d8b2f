# An isolated member had missed a maintenance, and stopped an address underneath a service that was started by hand.
seed 6402205, members 2, workers 0, witness, device-delay, priority-delay, network-check, snapshots, validator
25s configure-for-good n1 base+on-fail=stop+start-failure-is-fatal=false+migration-threshold=3
60s on operation isolate leader for 17.3s
60s on operation kill-daemon leader
60.1s move n1 web
65.8s configure leader base+on-fail=stop+start-failure-is-fatal=false+migration-threshold=3+is-managed=false
67.1s standby n1 for 215s
71.8s move-if-unmanaged n2 web
72.8s kill-service n2 vip2
reaches "web is moved here by hand"
reaches "the majority is unreachable"
