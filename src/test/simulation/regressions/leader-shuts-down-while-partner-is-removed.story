# The member that remains needs the vote of the one that is being removed. Its status gave no advice.
seed 1, members 2, workers 0, slow-disks, slow-agents, spare-machines
60s change-nodes n2 remove
60s on operation shut-down n1 for 30s
reaches "is being removed"
reaches "shutdown allowed"
reaches "the cluster waits"
