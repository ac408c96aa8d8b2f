# An idle member leaves, and the last one must stop its services. (Pacemaker 0b6890554a)
seed 1, members 3, workers 0
60s power-loss n1
90s shut-down n2
