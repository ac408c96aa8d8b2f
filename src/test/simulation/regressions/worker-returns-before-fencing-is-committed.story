# A worker node returns while a hung disk holds up the commit of its fencing.
seed 1, members 1, workers 1
60s isolate w1 for 11s
60.5s hang-disk n1 for 30s
reaches "w1 is reachable"
reaches "w1: fencing failed (reboot, the rules no longer request it)"
