# A takeover was delayed by a disk that hung. The other member stopped a service there, which the winner took for running.
seed 8300384, members 2, workers 0, group, anti-colocation, network-check, safe-twice
60s on daemon-start kill-daemon subject
60s on daemon-start kill-service n1 app
60s kill-service host web
60.1s kill-and-start-slowly host for 11.3s
60.5s on daemon-start power-loss subject for 215s
62.2s move host web
72.7s restart n2
73.8s separate n1 n2 for 22.1s
74s kill-service host web
82.2s drop-sent leader 0 for 3.6s
88s kill-service host web
270s on daemon-start hang-disk subject all for 29.7s
286s isolate n1 for 4s
480s on assignment kill-service subject spare
484.9s move leader stack
488s hang-disk leader for 12.7s
492.1s separate n1 n2 for 2.47s
497.2s drop-sent n2 0 for 2.6s
reaches "its disk hangs"
reaches "the disk works again"
reaches "continues alone" within 5s
