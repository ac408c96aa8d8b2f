# The surviving configuration never probes web in the silent guest.
seed 1, members 2, workers 2, guest-node
25s configure-for-good n1 base+prefer=n2+ban-undiscovered=w2
35s move w1 vm
80s power-loss n2 for 80s
110s configure n1 base
140s power-loss n1 for 300s
140s separate n2 w2 for 60s
180s confirm-accepting-loss n1
reaches "vm on w1: probe found the resource running"
reaches "web on *: start refused by the safety gate"
