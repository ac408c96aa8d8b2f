# Without startup probes, nothing claimed a service that was moved by hand to a node whose daemon then stopped.
seed 1, members 2, workers 0
30s configure n1 enable-startup-probes=false+prefer=n1
50s cleanup n1 web
60s configure n1 enable-startup-probes=false+prefer=n1+maintenance-mode=true
70s move-by-hand n2 web
80s shut-down n2
110s configure n1 enable-startup-probes=false+prefer=n1
reaches "story: 70s move-by-hand"
reaches "web on *: start refused by the safety gate"
reaches "fencing succeeded"
