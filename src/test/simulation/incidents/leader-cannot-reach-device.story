# Another member must fence. (Pacemaker pull request 2401)
seed 1, members 3, workers 1
59s lose-power-switch leader
60s power-loss w1
reaches "w1: fencing failed"
reaches "w1: fencing succeeded"
