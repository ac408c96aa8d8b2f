# A leader owed its majority to a member that had lost its log. It could not commit, but its services kept running.
seed 1, members 4, workers 0
50s move n1 web
60s wipe-disk n4
65.11s isolate n3 for 215s
