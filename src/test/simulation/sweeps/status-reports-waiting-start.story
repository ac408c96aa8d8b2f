# Guards no fix: the steps missed the situation below with this seed and the next four.
# After a cleanup, a service that is down waits for the stop of another one.
seed 4509982, members 2, workers 0, witness, two-links, anti-colocation, device-delay, priority-delay, fencing-off, snapshots
25s configure-for-good n1 base+migration-threshold=1+on-fail=stop+stop-on-fail=block+enable-startup-probes=false
49.4s configure leader base+migration-threshold=1+on-fail=stop+stop-on-fail=block+enable-startup-probes=false+maintenance=true
57.4s shut-down n1 for 32.2s
60s on election partition subject q for 215s
60s on fault power-loss n2 for 215s
60.1s isolate leader for 15.3s
72.9s configure-for-good leader base+migration-threshold=1+on-fail=stop+stop-on-fail=block+enable-startup-probes=false
78.8s kill-service n1 web
100s power-on n1
100s power-on n2
270s device-fails host for 29.3s
270s on fault kill-service subject web
270s on fencing move leader web
270.1s wipe-disk host
270.2s on fencing device-hangs subject for 13.3s
272.1s restart host
276.3s kill-service leader spare
279.9s configure leader base+migration-threshold=1+on-fail=stop+stop-on-fail=block+enable-startup-probes=false+prefer=n2
281.2s device-fails n2 for 32.3s
281.9s kill-daemon n2
310s power-on n1
310s power-on n2
