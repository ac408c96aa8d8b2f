# A pair splits while its fencing fails, and each member restarts its own `queue`. After the split, the `worker` on n1 must restart
# for the later start of `queue` on n2.
seed 1, members 2, workers 0, ordered-clones
60s device-fails leader for 100s
61s separate n1 n2 for 100s
70s kill-instance n1 queue
100s kill-instance n2 queue
reaches "n2: agent: start queue"
reaches "n1: agent: stop worker"
