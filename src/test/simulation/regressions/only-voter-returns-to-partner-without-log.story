# n1 is the only voter of its log. n2 has continued without it, disabled web, and lost its log. n1 must wait.
seed 1, members 2, workers 0
60s power-loss n2 for 40s
80s power-loss n1 for 120s
120s confirm-accepting-loss n1
140s configure n2 target-role=Stopped
160s lose-log n2
240s expect-stopped n1 web
250s power-loss n2 for 30s
260s confirm-accepting-loss n2
320s expect-running n1 web
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "story: 160s lose-log"
reaches "waiting for one of"
reaches "story: 260s confirm-accepting-loss"
