# The active machine cannot be fenced. The backup stopped its citizen at once, which then fell behind the chain.
seed 1, members 2, workers 0, validator, priority-delay, power-check
29s device-fails n2 for 200s
30s power-loss n2 for 400s
60s expect-running n1 spare
100s kill-service n1 spare
220s expect-running n1 spare
220s expect-stopped n1 web
300s expect-running n1 web
reaches "fencing * failed"
reaches "spare dies"
reaches "agent: start spare"
reaches "fencing * done"
