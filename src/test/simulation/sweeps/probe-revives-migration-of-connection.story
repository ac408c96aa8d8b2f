# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# A probe replaced the stop after a migration, so the migration counted as failed, and the remote node was fenced.
seed 164, members 2, workers 1, group, remote-node
60s on election power-loss subject for 215s
60.1s shut-down leader for 11.2s
