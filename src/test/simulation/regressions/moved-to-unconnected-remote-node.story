# A remote node returned during a maintenance, was not probed, and so left again without a claim.
seed 1, members 3, workers 1, remote-node
30s configure n1 prefer=n1
50s shut-down w1 for 15s
60s configure n1 prefer=n1+maintenance-mode=true
90s move-if-unmanaged w1 web
92s shut-down w1 for 215s
100s configure n1 prefer=n1
reaches "web is moved here by hand"
reaches "web on *: start refused by the safety gate"
