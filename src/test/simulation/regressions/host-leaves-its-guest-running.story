# The host of a guest is shut down in maintenance, and a rename erases its histories. The running guest counted as off.
seed 4301941, members 3, workers 2, anti-colocation, slow-disks, remote-node, guest-node, spare-machines
25s configure-for-good n1 base+failure-timeout=60s+on-fail=standby
60s on voter-change power-loss subject for 13.3s
60s on fault damage-snapshot n1
69.7s cleanup n2 w1
73.2s power-loss w1 for 18s
73.7s maintenance w2 for 2s
75.399s on fault isolate subject for 19.6s
75.4s change-nodes p1 add
77.199s on voter-change power-loss leader for 13.1s
77.2s change-nodes leader readdress
81.5s configure leader base+failure-timeout=60s+on-fail=standby
109.3s follow-status leader
270s on fault damage-snapshot leader
270.1s power-loss w2 for 2.9s
270.4s power-loss w2 for 3.8s
270.8s on fencing pause-daemon subject for 4.4s
271s on fencing pause-daemon subject for 31s
276.6s configure leader base+failure-timeout=60s+on-fail=standby+target-role=Stopped+rename
279.7s on fencing power-loss hypervisor for 1s
280.8s cleanup n1 w1
282s configure leader base+failure-timeout=60s+on-fail=standby+ban=n1+rename
286.5s kill-daemon w1 for 13.9s
287.2s change-nodes m1 add
479.7s configure leader base+failure-timeout=60s+on-fail=standby+maintenance-mode=true
480s on operation move n3 web
482.2s confirm-off n3
492.499s on voter-change kill-daemon subject
492.5s change-nodes leader remove
498.9s power-loss n1
499.3s shut-down hypervisor for 4.7s
499.7s damage-snapshot w1
506.2s configure-for-good leader base+failure-timeout=60s+on-fail=standby
