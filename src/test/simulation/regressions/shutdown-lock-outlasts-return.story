# The second group stayed reserved for a node that was back, although it could not run there.
seed 1, members 2, workers 0, validator
25s configure-for-good n1 base+shutdown-lock=true
60s shut-down n1 for 20s
70s configure-for-good n2 base+shutdown-lock=true+ban=n2
reaches "story: 70s configure-for-good"
reaches "vip2 on *: operation history deleted"
reaches "agent: start vip1"
