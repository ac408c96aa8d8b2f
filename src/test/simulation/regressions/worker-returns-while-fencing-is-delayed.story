# The cancellation of a fencing cannot be committed before the device is called.
seed 1, members 3, workers 1, device-delay
30s isolate w1 for 14s
42s hang-disk n1 for 26s
42s hang-disk n2 for 26s
42s hang-disk n3 for 26s
reaches "w1: fencing requested"
reaches "story: 42s hang-disk"
reaches "w1: fencing failed here (the leader no longer requests it)"
reaches "the disk works again"
