# The former leader must not be fenced while it stops its services. (Pacemaker 249c7c9a83)
seed 1, members 3, workers 0, promotable, slow-agents
120s shut-down leader for 90s
reaches "transfers leadership before it shuts down"
reaches "agent: stop db"
reaches "shutdown allowed"
