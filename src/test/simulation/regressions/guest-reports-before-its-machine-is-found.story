# After an accepted loss of changes, a guest that answers is not off, although no host of its machine is known.
# The lost change had moved web there.
seed 1, members 2, workers 1, guest-node, spare-machines
25s configure-for-good n1 base+prefer=n2
40s change-nodes v1 add
80s move v1 vm
120s isolate n2 for 55s
140s move w1 web
170s power-loss n1
220s follow-status n2
reaches "accepts the loss"
reaches "vm on v1: probe found the resource running"
