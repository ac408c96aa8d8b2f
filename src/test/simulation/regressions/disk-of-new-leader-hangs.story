# The disk of a new leader hangs before its first commit. It kept sending heartbeats, so nobody else was elected.
seed 3894216, members 5, workers 0, slow-disks
60s on election hang-disk subject all for 215s
63s hang-disk leader for 23.5s
reaches "on election hang-disk"
reaches "cannot write"
reaches "leads, epoch"
