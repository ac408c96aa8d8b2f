# A node that returns with a claim is probed, so that spare does not start beside web.
seed 1, members 3, workers 0, anti-colocation, device-delay
20s configure n1 enable-startup-probes=false
30s move n1 spare
60s configure n1 enable-startup-probes=false+is-managed=false
66s move-if-unmanaged n2 web
68s shut-down n2 for 25s
80s configure n1 enable-startup-probes=false
82s move n2 spare
reaches "web on *: start refused by the safety gate"
reaches "web on *: probe found the resource running"
