# The remote node runs web, and n2 cannot reach it after the loss. No probe would make the start wait.
seed 1, members 2, workers 1, remote-node
20s configure n1 enable-startup-probes=false+prefer=w1
60s power-loss n2 for 60s
100s power-loss n1 for 300s
100s separate n2 w1 for 200s
140s confirm-accepting-loss n1
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "w1: fencing succeeded"
