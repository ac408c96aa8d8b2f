# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# One of a pair keeps crashing during a maintenance. The other did not fence it after the maintenance had ended.
seed 3890517, members 2, workers 2, two-links, slow-agents
280s crash-loop n1 for 215s
282.9s kill-service host web
288.1s configure leader base+failure-timeout=20s+shutdown-lock=true+maintenance-mode=true+parameters=3
301s configure-for-good leader base+failure-timeout=20s+shutdown-lock=true+parameters=3
