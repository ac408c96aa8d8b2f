# The failure that got a remote node fenced does not count again after a maintenance.
seed 5321502, members 2, workers 1, two-links, remote-node, reconnect-interval, spare-machines
25s configure-for-good n1 base+start-on-fail=fence+start-failure-is-fatal=false+migration-threshold=3
60s on election standby subject for 1.5s
60s on fencing device-acts-silently subject for 17.1s
60s kill-service host web
60.1s wipe-disk host
60.4s on voter-change kill-daemon leader
60.6s power-loss w1 for 4.6s
60.7s on voter-change power-loss subject for 3.6s
63.4s shut-down w1 for 12.6s
65.5s configure leader base+start-on-fail=fence+start-failure-is-fatal=false+migration-threshold=3+maintenance-mode=true
71.5s move-if-unmanaged n1 web
72.6s cleanup host web
74s kill-service host web
75.6s change-nodes leader remove
76.2s set-attribute n1
78.6s on operation power-loss w1 for 22.2s
89.4s configure-for-good leader base+start-on-fail=fence+start-failure-is-fatal=false+migration-threshold=3
