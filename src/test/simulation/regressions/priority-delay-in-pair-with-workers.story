# Worker nodes have no vote, so they do not make a majority that could spare the priority delay.
seed 1, members 2, workers 2, priority-delay
30s configure n1 prefer=n2
100s isolate n2 for 5s
reaches "fence *: it does not answer"
reaches "n2 is reachable"
