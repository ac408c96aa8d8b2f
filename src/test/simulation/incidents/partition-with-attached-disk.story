# The disk must not be attached on both sides. (Kubernetes issue 61832)
seed 1, members 3, workers 1, group
40s move w1 stack
60s device-fails n1 for 100s
60s isolate w1 for 200s
reaches "agent: start disk"
reaches "w1: fencing failed"
reaches "w1: fencing failed 10 times in a row"
