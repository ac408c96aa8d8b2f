# After an accepted loss of changes, a group runs on a node that the older configuration never probes.
seed 4708359, members 2, workers 2, group, power-check, slow-disks, turns
25s configure-for-good n1 base+on-fail=stop+stop-on-fail=block+start-failure-is-fatal=false+migration-threshold=3
60.1s shut-down w1 for 1.1s
60.8s on operation isolate subject for 0.2s
78.5s standby w2 for 1.1s
83.7s configure leader base+on-fail=stop+stop-on-fail=block+start-failure-is-fatal=false+migration-threshold=3+parameters=1+rename-group
113.5s follow-status leader
266.6s configure leader base+on-fail=stop+stop-on-fail=block+start-failure-is-fatal=false+migration-threshold=3+prefer=w2+rename-group
270s on operation partition subject w2,n2 for 215s
270s on fencing move leader stack
270s kill-service host web
270.1s kill-and-start-slowly w1 for 4.1s
270.4s on daemon-start fade-link subject 0 for 2.9s
273.8s fade-link leader 0 for 215s
274.5s configure leader base+on-fail=stop+stop-on-fail=block+start-failure-is-fatal=false+migration-threshold=3+ban-undiscovered=w1
281.6s kill-daemon w2
284s kill-service host web
480s shut-down n1 for 15.9s
495.9s block-replication n1 for 20s
496.2s set-attribute n2
497.2s configure leader base+on-fail=stop+stop-on-fail=block+start-failure-is-fatal=false+migration-threshold=3+ban-undiscovered=n1
497.2s power-loss n2
reaches "accepts the loss"
