# A member with a hung disk keeps the leader in its term, but nothing is committed. The status did not say so.
seed 1, members 3, workers 0
60s hang-disk n1
70s power-loss n3
reaches "cannot write to /data: its disk hangs"
reaches "amend exits with 69"
reaches "the cluster waits"
