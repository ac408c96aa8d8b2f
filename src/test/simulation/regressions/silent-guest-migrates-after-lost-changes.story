# After the loss, the machine of the silent guest migrates back, so the guest is not probed.
seed 1, members 2, workers 2, guest-node, live-migration
25s move n2 vm
45s move n2 web
80s power-loss n2 for 80s
100s move w1 vm
120s move w2 web
140s power-loss n1 for 300s
140s separate n2 w2 for 50s
180s confirm-accepting-loss n1
reaches "vm on w1: probe found the resource running"
reaches "agent: migrate vm"
