# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# The order of a node's starts must outlast its daemon, because nothing else orders the stops of a lost configuration.
seed 6501404, members 2, workers 0, group, slow-agents, priority-delay, network-check, power-check, validator
25s configure-for-good n1 base+start-on-fail=fence+no-quorum-policy=ignore
60s on operation confirm-off n2
60s on fencing fade-link subject 0 for 215s
60s kill-service host web
74s kill-service host web
79.9s block-replication n1 for 21.7s
80.3s on operation configure leader base+start-on-fail=fence+no-quorum-policy=ignore+remove-group+remove
84.9s configure leader base+start-on-fail=fence+no-quorum-policy=ignore+agent=other
88s kill-service host web
280s block-replication n1 for 215s
283.3s on operation configure leader base+start-on-fail=fence+no-quorum-policy=ignore+rename
288.3s on fault configure leader base+start-on-fail=fence+no-quorum-policy=ignore+remove-group
296.5s kill-service host web
480s on fencing cleanup leader spare
480.1s shut-down n1
480.2s decision-throws n1
480.4s apply n2
481s on election pause-daemon subject for 0.3s
485.3s cleanup n1 app
488.8s restart n2
493.7s decision-throws n1
499.2s apply n1
