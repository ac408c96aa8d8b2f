# The claim of a node that has left counts for a new resource, even one with other parameters.
seed 1, members 3, workers 0
60s configure n1 is-managed=false
66s move-if-unmanaged n1 web
68s shut-down n1 for 100s
90s configure n2 rename+parameters=5
