# Status advised a cleanup of the failed stop for which a node was being fenced. That cancelled the fencing.
seed 1, members 3, workers 1, device-delay
25s configure-for-good n1 base+on-fail=restart
60s hang-disk host all
81.3s kill-service host web
reaches "web on w1: stop failed"
reaches "w1: fencing requested"
reaches "is fenced"
