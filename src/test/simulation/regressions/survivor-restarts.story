# The survivor of a pair restarts its daemon. It waited for the member that it had fenced.
seed 1, members 2, workers 0, fencing-off
60s power-loss n2
120s kill-daemon n1
150s kill-service n1 web
reaches "fencing * done"
reaches "story: 120s kill-daemon"
reaches "leads, epoch"
reaches "web on *: monitor failed"
