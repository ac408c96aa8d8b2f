# A daemon that keeps restarting leads for moments. The end of each term cancelled the delayed fencing by its partner.
seed 4403559, members 2, workers 0, slow-agents, device-delay, priority-delay, network-check, snapshots, power-check, validator
25s configure-for-good n1 base+on-fail=fence+enable-startup-probes=false+concurrent-fencing=false
70s crash-loop n2 for 215s
88.3s kill-service host web
reaches "fence *: it does not answer"
reaches "fencing * done"
