# A removed resource is not probed after the maintenance, but when it is configured again.
seed 1, members 3, workers 0, recordings
20s configure n1 enable-startup-probes=false
60s configure n1 enable-startup-probes=false+maintenance-mode=true
66s move-if-unmanaged n1 web
72s configure n1 enable-startup-probes=false+maintenance-mode=true+remove
76s cleanup n1 web
80s configure n1 enable-startup-probes=false+remove
120s configure n1 enable-startup-probes=false
reaches "web is moved here by hand"
reaches "story: 80s configure"
reaches "story: 120s configure"
reaches "web on *: probe found the resource running"
