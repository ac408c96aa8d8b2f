# Both members lose power, and only the backup returns.
seed 1, members 2, workers 0, anti-colocation, priority-delay
80s power-loss n1 for 30s
90s power-loss n2
150s expect-stopped n1 web
160s confirm-accepting-loss n2
190s expect-running n1 web
reaches "is fenced"
reaches "waiting for one of"
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "agent: start web"
