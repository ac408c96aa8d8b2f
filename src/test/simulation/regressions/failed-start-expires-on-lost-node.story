# The failed start was all that showed the service on a leaving node. It expired while the fencing of that node kept failing.
seed 1, members 3, workers 0
30s configure n1 failure-timeout=60s
50s kill-service n3 web
50s agent-hangs n3 start for 40s
65s agent-hangs n3 stop for 200s
81s shut-down n3 for 200s
82s device-fails n1 for 200s
83s isolate n3 for 200s
reaches "web on *: start timed out"
reaches "fencing failed here"
reaches "fencing failed 10 times in a row"
