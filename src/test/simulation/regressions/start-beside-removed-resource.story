# An anti-colocated resource starts where the former name of its partner still stops.
seed 3701503, members 3, workers 0, anti-colocation, watchdogs, power-check
60s device-fails n3 for 215s
60s on fencing kill-daemon leader
60s kill-service host web
60.1s power-loss n3 for 5.9s
64.9s confirm-off n3
66s configure leader base+maintenance-mode=true
75s configure leader base+maintenance-mode=true+rename+parameters=3
84.2s configure-for-good leader base+rename+parameters=3
294.1s isolate leader for 215s
294.6s isolate leader for 4.6s
484.1s configure leader base+ban-undiscovered=n3
490s lose-packets n2
492.9s kill-service host web
reaches "web-b on *: stop requested"
reaches "agent: start spare" within 15s
