# One of a pair fails for good while a third member gains its vote. The status blamed a firewall.
seed 1, members 2, workers 0, spare-machines
60s change-nodes m1 add
75.14s power-loss n1
