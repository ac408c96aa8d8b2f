# The node has returned and was probed. Its old claim does not hold up a restart after its next shutdown.
seed 1, members 3, workers 0
30s move n2 web
60s configure n2 maintenance-mode=true
65s shut-down n1 for 20s
72s configure n2 maintenance-mode=true+rename+parameters=5
100s configure n2 rename+parameters=5
150s shut-down n1 for 200s
170s device-fails n2 for 100s
180s kill-service n2 web
220s expect-running n2 web
reaches "shutdown allowed"
reaches "web-b on *: probe found the resource running"
reaches "story: 150s shut-down"
reaches "web-b on *: monitor failed"
