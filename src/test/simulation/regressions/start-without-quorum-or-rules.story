# A policy lets a member start services without quorum. Its log lacked the start on another node.
seed 1, members 3, workers 0, no-ordering-rules
30s configure-for-good n1 ban=n1+ban=n3
40s block-replication n2 for 100s
50s configure-for-good n1 ban=n2
70s device-fails n2 for 70s
71s partition n2 for 50s
