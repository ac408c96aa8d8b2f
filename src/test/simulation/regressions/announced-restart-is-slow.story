# A member and a worker node need 35 s for an announced restart. The check of fencing demands that they get this time.
seed 1, members 2, workers 1
60s restart-slowly n2 35
160s restart-slowly w1 35
reaches "n2: the daemon ends"
reaches "w1: the daemon ends"
