# The active member gives up its vote while its disk hangs. A short split follows. On contact, its daemon restarted for the
# new log before it had reported, so the leader's delayed fencing was not cancelled.
seed 1, members 2, workers 0, validator, priority-delay, power-check
25s protect n2 web
30s hang-disk n2 for 20s
55s partition n1 n1 for 10s
reaches "continues without the vote of *: * cannot write to /data: its disk hangs"
reaches "is lost, and this member does not continue alone: it has given up its vote"
reaches "rejoined the cluster (daemon kept running)"
reaches "drops its log and restarts"
