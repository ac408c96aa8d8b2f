# One of a pair fails for good while a third member gains its vote. The status blamed a firewall.
seed 1, members 2, workers 0, spare-machines
60s change-nodes m1 add
60s on voter-change power-loss n1
reaches "is being added to the members"
reaches "power-loss n1" within 0.1s
reaches "the cluster waits"
