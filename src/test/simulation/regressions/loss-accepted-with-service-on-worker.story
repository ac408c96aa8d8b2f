# n1 leads alone, and starts web on the worker node. n2 continues from a state in which web runs on n2.
seed 1, members 2, workers 1
30s move n2 web
60s power-loss n2 for 60s
80s move w1 web
100s power-loss n1 for 300s
140s confirm-accepting-loss n1
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "web on w1: probe found the resource running"
