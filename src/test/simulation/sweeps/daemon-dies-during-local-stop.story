# Guards no fix: the steps missed the situation below with this seed and the next four.
# The daemon dies during a stop that no leader knows of. The stopped service was listed as failed.
seed 30283, members 2, workers 0, anti-colocation, slow-agents
60s on fencing kill-and-start-slowly n1 for 14.2s
70.4s fade-link n1 0 for 1.4s
