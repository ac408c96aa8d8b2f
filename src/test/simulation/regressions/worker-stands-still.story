# The daemon of a worker node stands still. It was fenced after the time for a restart.
seed 30179, members 3, workers 1
79.8s pause-daemon w1 for 20.9s
reaches "w1: the machine answers, its daemon does not respond"
reaches "w1 is reachable"
