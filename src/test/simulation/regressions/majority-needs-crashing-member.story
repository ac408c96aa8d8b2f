# A leader is elected for moments only, until the daemon is repaired.
seed 1, members 3, workers 0
60s kill-service n3 web
60s power-loss n3
60s crash-loop n2
60s read-only-disk n3
reaches "counts as lost: its daemon keeps restarting"
reaches "the cluster waits"
