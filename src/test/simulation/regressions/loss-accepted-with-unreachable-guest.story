# The lost leader has started web in the guest, whose machine survives on w1.
seed 1, members 2, workers 2, guest-node
20s configure n1 enable-startup-probes=false
25s move w1 vm
30s move n2 web
60s power-loss n2 for 60s
80s move w2 web
100s power-loss n1 for 300s
100s separate n2 w2 for 200s
140s confirm-accepting-loss n1
reaches "accepts the loss"
reaches "vm on w1: probe found the resource running"
reaches "w2 on w1: start failed"
