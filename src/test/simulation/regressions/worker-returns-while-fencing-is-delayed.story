# The cancellation of a fencing cannot be committed before the device is called.
seed 1, members 3, workers 1, device-delay
30s isolate w1 for 14s
42s hang-disk n1 for 26s
42s hang-disk n2 for 26s
42s hang-disk n3 for 26s
