# A stop without quorum was interrupted on a full disk. The stopped service was later listed as failed.
seed 1, members 3, workers 0, slow-agents
50s move n3 web
70s isolate n3 for 40s
71s fill-disk n3 for 30s
72s on operation kill-daemon n3
