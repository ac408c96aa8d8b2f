# A guest node that is back before the stop of its machine is committed keeps running.
seed 1, members 1, workers 1, guest-node
60s isolate w1 for 11s
60.5s hang-disk n1 for 100s
reaches "w1: rejoined the cluster (daemon kept running)"
reaches "vm on *: stop withdrawn (w1 is back)"
