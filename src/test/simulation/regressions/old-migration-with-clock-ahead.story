# The record of a completed migration had a time from a clock that was ahead. After its target had rebooted, the migration
# looked unfinished, and the connection was stopped again and again.
seed 857, members 3, workers 1, remote-node
30s move n2 w1
40s jump-clock leader 86400
45s move n3 w1
50s jump-clock leader -86400
60s power-loss n3 for 5s
reaches "story: 40s jump-clock"
reaches "migrate_from succeeded"
reaches "story: 50s jump-clock"
reaches "is fenced"
