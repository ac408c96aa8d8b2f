# Guards no fix: the steps missed the situation below with this seed and the next four.
# Only n1 keeps the last changes. The half-received log of n2 and the stale one of n3 elect a leader.
# A disk must hang just after the entries arrive, and before they are synced.
seed 1, members 3, workers 1, slow-disks
30s move n1 web
50s block-replication n3 for 50.1s
60s set-attribute n1
70s move w1 web
82s set-attribute n1
85s block-replication n2 for 15.1s
85s lose-log n2
100.702s hang-disk n2 for 7s
100s on election power-loss n3 for 20s
105.1s power-loss n2 for 15s
106s power-loss n1 for 120s
