# A lost configuration has started web on a node that the remaining one never probes.
seed 5310662, members 2, workers 1, two-links, anti-colocation, remote-node, reconnect-interval, spare-machines
60s device-fails host for 25.4s
60s on assignment set-attribute n1
60.1s move host web
60.9s on operation power-loss leader for 20.3s
61s shut-down leader for 16.4s
63.1s restart host
64.8s configure leader base+parameters=8
67.699s on voter-change kill-daemon leader
67.7s change-nodes n2 cancel
69.2s decision-throws n2
263.1s configure leader base+ban-undiscovered=w1
270s device-fails n2 for 34.4s
270s on election power-loss subject for 215s
270s on fencing cleanup leader spare
270.1s isolate n2 for 0.3s
273.8s on fault power-loss w1 for 8.1s
278.9s set-attribute leader
280.1s on fencing cleanup n1 w1
280.7s cleanup n2 w1
281.2s cleanup n2 spare
284.6s change-nodes v1 cancel
284.7s pause-event-loop leader for 23.8s
287s standby n2 for 1.1s
294.7s change-nodes n2 readdress
294.8s isolate leader for 4.1s
476s configure leader base+parameters=1+prefer=n1
477.7s configure leader base+ban-undiscovered=n1
480s power-loss n1 for 20.3s
486s change-nodes w1 replace
489.5s kill-service n1 vm
495.6s set-attribute n2
496.6s wipe-disk n2
reaches "accepts the loss"
reaches "counts as active again"
