# The operator gives up the changes of n2, and later those of n1. The pair continues with the
# log of n2, so the cluster file that was lost at first is in force again.
seed 3709021, members 2, workers 0, power-check, validator
60s shut-down n1 for 23.9s
81.3s configure leader base+parameters=6+rename
86.5s power-loss n2 for 215s
108.8s follow-status leader
140s wipe-disk n1
reaches "accepts the loss"
reaches "has lost its copy of the cluster state"
reaches "accepts the loss"
