# The backup is shut down for patching, and the active member is destroyed meanwhile. The backup must still have the configuration.
seed 1, members 2, workers 0, anti-colocation, priority-delay
60s shut-down n1
80s power-loss n1 for 30s
90s power-loss n2
150s expect-stopped n1 web
160s confirm-accepting-loss n2
190s expect-running n1 web
reaches "shutdown allowed"
reaches "has no vote"
reaches "confirms that * is down, and accepts the loss of changes that only it has"
