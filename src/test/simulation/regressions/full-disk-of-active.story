# The disk of the active node stays full. Its service is recovered, and then left alone.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s fill-disk n2 for 50s
31s kill-service n2 web
60s protect n2 web
reaches "replication failed"
reaches "continues without the vote of *: * cannot write to /data: No space left on"
