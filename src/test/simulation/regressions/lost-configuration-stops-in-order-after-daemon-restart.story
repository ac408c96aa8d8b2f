# The order of a node's starts must outlast its daemon, because nothing else orders the stops of a lost configuration.
seed 1, members 2, workers 1, group
30s configure n1 remove-group
60s power-loss n2 for 60s
70s configure n1 base
80s move w1 stack
100s power-loss n1 for 150s
110s kill-daemon w1
140s confirm-accepting-loss n1
reaches "w1: the daemon ends"
reaches "app on w1: counts as removed"
reaches "w1: agent: stop app"
reaches "w1: agent: stop disk"
