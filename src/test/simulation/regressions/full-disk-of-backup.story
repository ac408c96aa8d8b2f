# The disk of the backup stays full. Its daemon restarted without end, and nothing was recovered.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s fill-disk n1 for 50s
31s kill-service n2 web
60s expect-running n1 web
reaches "replication failed"
reaches "continues without the vote of *: * cannot write to /data: No space left on"
