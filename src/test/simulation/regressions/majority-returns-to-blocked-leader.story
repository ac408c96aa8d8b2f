# The same leader continues when the majority returns.
seed 1, members 3, workers 0
50s move n2 web
60s wipe-disk n3
65.1s isolate n1 for 40s
