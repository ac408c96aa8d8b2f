# A leader owed its majority to a member that had lost its log. It could not commit, but its services kept running.
seed 1, members 3, workers 0
50s move n2 web
60s wipe-disk n3
65.1s isolate n1 for 215s
