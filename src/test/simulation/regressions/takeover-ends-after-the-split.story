# A takeover was delayed by a disk that hung. It then started a service that the reachable member was running.
seed 8200176, members 2, workers 0, slow-agents, network-check, snapshots, slow-disks, validator, safe-twice, turns
60s device-fails leader for 9.2s
60s on election power-loss subject for 2.7s
60s on operation kill-and-start-slowly subject for 4.4s
60s kill-service host web
60.1s isolate leader for 3.8s
60.8s on election pause-daemon subject for 1.3s
62s move leader web
63.8s configure n2 signer
68s separate n1 n2 for 2.061s
71.1s move leader web
74s kill-service host web
88s kill-service host web
96.4s configure n2 unmark
280s hang-disk leader for 215s
284.2s separate n1 n2 for 11.7s
297.6s configure n2 base
300.5s kill-service host web
480s on assignment wipe-disk subject
480s on election move subject web
491.2s move leader web
500.2s move n2 web
502.2s kill-and-start-slowly n2 for 7.8s
reaches "its disk hangs"
reaches "the disk works again"
reaches "continues alone" within 5s
