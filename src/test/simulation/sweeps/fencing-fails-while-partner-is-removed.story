# Guards no fix: the steps missed the situation below with this seed and the next four.
# The status did not count the vote of a member that was being removed, and named no remedy.
seed 4011109, members 2, workers 0, promotable, snapshots, power-check
60s device-fails n1 for 215s
60s on voter-change isolate subject for 215s
60s on assignment device-acts-silently n2 for 33.2s
60s on fencing standby leader for 4.9s
60.1s shut-down n1 for 5s
70.6s kill-service n1 db
77.4s confirm-off n1
109.1s follow-status leader
