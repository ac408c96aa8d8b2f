# A worker node stored a new term and a new list of nodes on its event loop, and then answered nothing.
seed 1, members 3, workers 1, spare-machines
40s move n1 web
60s hang-disk w1 for 200s
61s restart leader
80s change-nodes m1 add
110s move w1 web
140s protect w1 web
reaches "story: 60s hang-disk"
reaches "leads, epoch"
reaches "was added to the cluster"
reaches "w1: agent: start web"
