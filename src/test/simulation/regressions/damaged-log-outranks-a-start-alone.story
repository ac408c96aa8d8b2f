# A member replaced its damaged log by one of a lower epoch, and rejected that log's leader. So web kept running twice.
seed 153, members 2, workers 0, anti-colocation, network-check, snapshots, safe-twice
60s power-loss n2 for 60s
77s confirm-off n2
110s separate n1 n2 for 50s
130s damage-snapshot n1
reaches "n1 leads, epoch 17676"
reaches "wrong checksum"
reaches "n2 starts without n1"
reaches "n1 is a member"
