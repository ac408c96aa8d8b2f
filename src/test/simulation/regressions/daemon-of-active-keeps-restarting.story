# Each daemon of the active node exits at once. Each return reset its grace period.
seed 1, members 2, workers 0
30s crash-loop n2 1 for 50s
31s kill-service n2 web
60s expect-running n1 web
reaches "counts as lost: its daemon keeps restarting"
reaches "fencing * done"
