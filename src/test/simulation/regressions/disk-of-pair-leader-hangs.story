# Syncs block on the leader of a pair, which went on sending heartbeats and committed nothing.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s hang-disk leader for 50s
31s kill-service n2 web
60s protect n2 web
reaches "cannot write to /data: its disk hangs"
reaches "continues without the vote of *: * cannot write to /data: its disk hangs"
