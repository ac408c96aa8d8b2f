# The backup has rebooted and is online, but the log has not reached it when the active machine loses power. It must wait.
seed 1, members 2, workers 0, validator, priority-delay, power-check
30s power-loss n1 for 20s
45s block-replication n1 for 20s
63s power-loss n2 for 120s
150s expect-stopped n1 web
240s expect-running n2 web
reaches "has a later log"
reaches "is not a member yet: a new voter does not catch up"
reaches "is lost, and this member cannot continue alone: it has no vote"
