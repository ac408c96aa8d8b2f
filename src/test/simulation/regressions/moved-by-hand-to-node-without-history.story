# n2 has missed the probes with which the maintenance began. It is probed when it returns.
seed 1, members 3, workers 0, device-delay
20s configure n1 enable-startup-probes=false
50s cleanup n1 web
60s isolate n2 for 40s
70s configure n1 enable-startup-probes=false+is-managed=false
76s move-if-unmanaged n2 web
85s configure n1 enable-startup-probes=false
