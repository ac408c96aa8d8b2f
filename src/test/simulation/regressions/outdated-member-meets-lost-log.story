# The operator disables web while n1 is off, and then n2 loses its log. The old log of n1 must not start web again.
seed 1, members 2, workers 0, priority-delay
60s power-loss n1 for 100s
90s configure n2 target-role=Stopped
130s lose-log n2
270s expect-stopped n1 web
280s power-loss n2 for 30s
290s confirm-accepting-loss n2
350s expect-running n1 web
reaches "story: 130s lose-log"
reaches "waiting for one of"
reaches "confirms that * is down, and accepts the loss of changes that only it has"
