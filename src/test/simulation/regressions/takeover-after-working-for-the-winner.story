# A member had worked for the winner of a split before its log was open. It then took over with a lower epoch.
seed 8400695, members 2, workers 0, anti-colocation, network-check, safe-twice
60s on daemon-start hang-disk subject for 6.3s
60s on fault jump-clock subject -3600
60s on operation jump-clock subject 86400
69.2s kill-daemon leader
69.4s jump-clock leader 30
71.741s configure n1 rename
71.9s isolate n2 for 2.38s
78.2s power-loss leader for 215s
270s on fault power-loss n1 for 1.7s
276.4s set-transient-attribute n1 n2
281.6s confirm-off n1
282.005s configure n2 base
282.8s decision-throws n1
288.7s power-loss n2 for 20.7s
297.5s configure n2 unmark
316.6s follow-status leader
480s device-fails host for 29.1s
480.1s power-loss host for 29.9s
490.3s cleanup n2 proxy
492.4s separate n1 n2 for 5.9s
495.3s move host web
499.8s configure n1 unmark
502.9s configure n2 parameters=2
508.2s configure n2 rename
reaches "has taken over without fencing"
reaches "takes over without fencing: * was lost before the split had ended"
