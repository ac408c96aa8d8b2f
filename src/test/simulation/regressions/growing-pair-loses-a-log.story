# One of a pair loses its log while a third member gains its vote. The status named no remedy.
seed 1, members 2, workers 0, spare-machines
60s change-nodes m1 add
75.14s isolate n1 for 40s
95s lose-log n1
