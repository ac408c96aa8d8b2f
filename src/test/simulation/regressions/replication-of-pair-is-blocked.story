# Only the replication between the two is blocked. The pair had no leader, and recovered nothing.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s block-replication n1 for 50s
31s kill-service n2 web
60s protect n2 web
reaches "continues without the vote of *: nothing was committed"
reaches "web on *: monitor failed"
