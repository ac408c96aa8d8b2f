# Without startup probes, the end of maintenance did not find a service that was moved by hand, and started it again.
seed 1, members 2, workers 0
30s configure n1 enable-startup-probes=false+prefer=n1
50s cleanup n1 web
60s configure n1 enable-startup-probes=false+prefer=n1+maintenance-mode=true
70s move-by-hand n2 web
80s configure n1 enable-startup-probes=false+prefer=n1
reaches "story: 70s move-by-hand"
reaches "web on n2: probe found the resource running"
