# The guest knows only a member that was removed, so it waits for the list of nodes.
seed 1, members 1, workers 1, guest-node, spare-machines
60s isolate w1 for 150s
70s change-nodes p1 add
150s change-nodes n1 remove
reaches "w1 on *: start failed"
reaches "was removed from the cluster"
