# A member whose log has failed asks a new leader for its vote. It hears that leader, and applies no no-quorum policy.
seed 1, members 5, workers 0
30s move n2 web
55s protect n2 web
60s wipe-disk n2
60s on voter-change fill-disk n2 for 30s
80s kill-daemon leader
reaches "replication failed"
reaches "story: 80s kill-daemon"
reaches "the log of * has not arrived"
