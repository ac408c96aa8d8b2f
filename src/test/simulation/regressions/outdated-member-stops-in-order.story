# A member whose configuration lacks a group loses quorum just after it has started it. It stopped both members at once.
seed 4406495, members 3, workers 0, priority-delay, slow-disks, validator
25s configure-for-good n1 base+resource-stickiness=100+migration-threshold=1+no-quorum-policy=ignore
55.7s configure leader base+resource-stickiness=100+migration-threshold=1+no-quorum-policy=ignore+remove
70s fill-disk leader for 215s
82.6s configure leader base+resource-stickiness=100+migration-threshold=1+no-quorum-policy=ignore
84.3s kill-service host web
270s on fencing device-fails subject for 9.9s
270.1s standby host for 9.2s
270.2s on operation isolate subject for 2.6s
270.6s on operation kill-daemon subject
284.3s on fencing configure leader base+resource-stickiness=100+migration-threshold=1+no-quorum-policy=ignore+agent=other
291.4s kill-service leader vip1
