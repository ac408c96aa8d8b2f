# n2 knows the worker node as fenced. It has returned and runs web, but n2 cannot reach it.
seed 1, members 2, workers 1
30s move n1 web
50s power-loss w1 for 30s
70s power-loss n2 for 60s
100s move w1 web
120s power-loss n1 for 300s
120s separate n2 w1 for 100s
150s confirm-accepting-loss n1
reaches "w1: fencing succeeded"
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "w1: fencing requested"
