# The survivor's changes must win. (DRBD issue 145)
seed 1, members 2, workers 0, fencing-off
60s power-loss n1 for 40s
80s set-attribute n2
90s power-loss n2 for 60s
reaches "`note1` of * is `yes`"
reaches "waiting for one of"
reaches "has a later log"
