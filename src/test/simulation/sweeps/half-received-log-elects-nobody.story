# Guards no fix: the steps missed the situation below with this seed and the next four.
# The log that n1 has received ends at a time when n1 was the only voter.
seed 5203428, members 2, workers 0, snapshots
25s configure-for-good n1 base+migration-threshold=1+no-quorum-policy=ignore+batch-limit=1
70s read-only-disk host for 215s
73.2s kill-service host web
270s on fencing kill-service subject web
270s on fencing move leader web
270s kill-service host web
271.1s device-acts-silently n1 for 33.7s
279.2s device-acts-silently n2 for 3.8s
284s kill-service host web
285s device-acts-silently leader for 12s
298s kill-service host web
480s on election kill-service subject web
480s on fencing standby leader for 22.9s
480s kill-service host web
480.1s shut-down n1 for 4.6s
480.2s on voter-change kill-daemon subject
481s on voter-change power-loss subject for 5s
483.4s kill-service n2 web
