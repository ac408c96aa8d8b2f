# The fenced backup returns, but receives no entry before the active member is destroyed. It must still have its old log.
seed 1, members 2, workers 0, priority-delay
60s power-loss n1 for 30s
80s block-replication n1 for 60s
110s power-loss n2
160s confirm-accepting-loss n2
190s expect-running n1 web
reaches "has a later log"
reaches "is not a member yet: a new voter does not catch up"
reaches "is lost, and this member cannot continue alone: it has no vote"
reaches "confirms that * is down, and accepts the loss of changes that only it has"
