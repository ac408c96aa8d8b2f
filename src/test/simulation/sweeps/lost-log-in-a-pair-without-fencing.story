# Guards no fix: the steps missed the situation below with this seed and the next four.
# The request for the vote of a member without a log was lost. The other one could not fence it, and never asked again.
seed 8400650, members 2, workers 0, group, slow-agents, network-check, safe-twice
60s on fencing isolate subject for 215s
60s on election apply subject
60s on fencing standby leader for 1.3s
60s kill-service host web
60.1s power-loss n2 for 2.8s
61s on fencing device-hangs subject for 3.7s
61.2s power-on n2
67.6s isolate n1 for 14.9s
280s lose-packets leader for 215s
287.9s isolate n1 for 40s
295.9s kill-service host web
480s device-fails n1
480s on daemon-start apply leader
480s on operation apply subject
480.1s wipe-disk n1
480.3s on fencing isolate subject for 3.3s
484.7s cleanup n1 proxy
492.4s isolate n1 for 26.3s
