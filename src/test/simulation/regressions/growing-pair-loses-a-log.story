# One of a pair loses its log while a third member gains its vote. The status named no remedy.
seed 1, members 2, workers 0, spare-machines
60s change-nodes m1 add
60s on voter-change isolate n1 for 40s
95s lose-log n1
reaches "is being added to the members"
reaches "isolate n1" within 0.1s
reaches "story: 95s lose-log"
reaches "the cluster waits"
