# Operations that could not be sent counted as failed, so a healthy member fenced itself later.
seed 5931042, members 2, workers 1, two-links, group, device-delay, priority-delay, snapshots, power-check, slow-disks, remote-node, reconnect-interval, spare-machines, validator, turns
25s configure-for-good n1 base+migration-threshold=1+on-fail=standby+shutdown-lock=true+multiple-active=stop_unexpected
57.199s on fault isolate leader for 15.8s
57.2s change-nodes n2 readdress
58.4s on fault configure leader base+migration-threshold=1+on-fail=standby+shutdown-lock=true+multiple-active=stop_unexpected+prefer=n2
60.1s pause-daemon leader for 18.8s
68.8s pause-daemon n2 for 0.8s
70.4s fade-link n2 0 for 215s
70.5s power-loss w1 for 11.7s
73.1s kill-service n1 vm
270s on operation power-loss subject for 19.9s
270s on fault isolate subject for 1.1s
270s on fencing cleanup leader spare
270.1s shut-down n1 for 215s
270.8s on operation kill-daemon subject
277s move n1 w1
286.5s block-replication w1 for 215s
288.4s on operation configure leader base+migration-threshold=1+on-fail=standby+shutdown-lock=true+multiple-active=stop_unexpected+ban=n1
293.199s on voter-change isolate leader for 16.1s
293.2s change-nodes leader remove
reaches "may only be cut off"
reaches "assigned again"
