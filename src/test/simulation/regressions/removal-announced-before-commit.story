# A member of a pair was told of its removal before the commit. It dropped its log, and nobody could be elected.
seed 51823, members 2, workers 0, promotable, slow-agents, slow-disks
60s on assignment power-on n1
60.1s shut-down host for 2.6s
reaches "shutdown allowed"
reaches "the daemon ends"
reaches "is a member"
