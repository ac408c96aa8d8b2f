# The disk of the leader hangs while another member is off. The leader must resign when that member is back.
seed 1, members 2, workers 0, witness
40s power-loss n1 for 40s
60s hang-disk n2
61s shut-down n2
