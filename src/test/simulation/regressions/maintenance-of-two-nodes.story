# Web was managed all the time, so the node that has left in maintenance does not block its restart.
seed 1, members 5, workers 0
30s move n3 web
60s maintenance n2 for 300s
65s shut-down n2 for 300s
70s maintenance n1 for 5s
100s kill-service n3 web
140s expect-running n3 web
reaches "shutdown allowed"
reaches "`maintenance` of * is `false`"
reaches "web on *: monitor failed"
