# An accepted loss of changes undoes a rename, while a worker node runs the service under its new name.
seed 1, members 2, workers 1
30s configure n1 prefer=n2+ban-undiscovered=w1
60s power-loss n2 for 60s
80s configure n1 prefer=w1+rename+parameters=5
100s power-loss n1 for 150s
140s confirm-accepting-loss n1
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "web-b on w1: counts as removed, because its configuration was lost"
reaches "web-b on w1: stop requested"
