# The promotion scores of both must not outlive them. (Pacemaker ee7eba6a7a)
seed 1, members 5, workers 0, promotable
60s power-loss leader
60s power-loss n1
reaches "story: 60s power-loss"
reaches "fencing succeeded"
reaches "fencing succeeded"
reaches "agent: promote db"
