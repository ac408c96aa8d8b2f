# A probe replaced the stop after a migration, so the migration counted as failed, and the remote node was fenced.
seed 1, members 3, workers 1, remote-node
30s move n1 w1
40s move n2 w1
60s maintenance n1 for 5s
reaches "w1 on n2: migrate_from succeeded"
reaches "w1 on n1: stop succeeded"
reaches "w1 on n1: probe requested"
