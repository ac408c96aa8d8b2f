# The shutdown of a worker node counted as a crash, so that two crashes had it fenced.
seed 4202293, members 3, workers 2, two-links, fencing-off, slow-disks
25s configure-for-good n1 base+start-failure-is-fatal=false+migration-threshold=3
60s on fault maintenance subject for 18.1s
75.6s drop-received n2 0 for 0.9s
100s power-on n1
100s power-on n2
100s power-on n3
100s power-on w1
100s power-on w2
270s device-fails w1 for 215s
270.1s shut-down w1 for 21s
283.2s crash-loop w1 for 33.5s
293.8s configure leader base+start-failure-is-fatal=false+migration-threshold=3+target-role=Stopped
reaches "w*: shutdown allowed"
reaches "crash-loop"
