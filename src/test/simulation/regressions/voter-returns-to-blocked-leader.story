# The disk of the leader hangs while another member is off. The leader must resign when that member is back.
seed 1, members 3, workers 0
30s power-loss n3 for 60s
50s hang-disk leader all for 215s
51s set-attribute leader
reaches "its disk hangs"
reaches "power on"
reaches "leads, epoch"
