# Nothing can be committed until the disk works again.
seed 1, members 2, workers 0
60s shut-down n1 for 40s
80s hang-disk n2
110s kill-service n2 web
reaches "has no vote"
reaches "cannot write to /data: its disk hangs"
reaches "the cluster waits"
