# The disk of the active node becomes read-only. Its healthy service is left alone.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s protect n2 web
30s read-only-disk n2 for 50s
31s kill-service n1 spare
60s expect-running n1 spare
reaches "replication failed"
reaches "continues without the vote of *: * cannot write to /data: Read-only file"
