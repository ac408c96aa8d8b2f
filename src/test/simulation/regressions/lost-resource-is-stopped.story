# An accepted loss of changes removes a resource that runs on a worker node.
seed 1, members 2, workers 1
30s configure n1 remove
60s power-loss n2 for 60s
80s configure n1 prefer=w1
100s power-loss n1 for 150s
140s confirm-accepting-loss n1
180s expect-stopped w1 web
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "web on w1: counts as removed, because its configuration was lost"
