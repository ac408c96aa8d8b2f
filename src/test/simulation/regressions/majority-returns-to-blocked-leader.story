# A leader that could not commit continues its term when the majority returns.
seed 1, members 4, workers 0
50s move n1 web
60s wipe-disk n4
65.11s isolate n3 for 40s
