# A member was removed while it was assigned to fence a node, and the fencing stayed pending.
seed 2021, members 4, workers 1, witness, two-links, guest-node, spare-machines
60s on assignment set-transient-attribute subject n4
60.1s power-loss host for 215s
64.5s kill-daemon q
69.1s kill-service n4 vm
71.9s move n2 w1
270s device-fails n2 for 18.5s
270s on fencing kill-daemon subject
270.1s power-loss n2 for 215s
270.7s on fencing pause-daemon subject for 10.7s
275.7s change-nodes n4 replace
reaches "fencing starts here"
reaches "was removed from the cluster" within 5s
