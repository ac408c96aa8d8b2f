# All writes block on the leader, so its daemon cannot stop the failed service. It is fenced.
seed 1, members 3, workers 0
30s hang-disk host all for 50s
31s kill-service n3 web
60s expect-running n1 web
reaches "web on *: monitor failed"
reaches "counts as lost: its daemon is blocked by its disk"
reaches "fencing succeeded"
