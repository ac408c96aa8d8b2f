# The only member was paused just after its start. It then fenced the workers, which had had no time to connect.
seed 1, members 1, workers 2
60s restart n1
60s on "n1: the cluster has no leader" pause-daemon subject for 27s
reaches "the cluster has no leader"
reaches "pause-daemon" within 0.1s
reaches "w1 is reachable"
