# The daemon of the primary restarts during a probe. Its history was removed, and a second instance was promoted.
seed 40114, members 3, workers 0, promotable, slow-agents
60s on operation fill-disk subject for 28.1s
78.2s standby leader for 4.3s
