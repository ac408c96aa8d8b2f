# The signer's machine is lost while the spare is starting, and returns with a slow start. The spare is promoted when it runs.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
60s start-slowly n1 db for 100s
70s power-loss n1 for 20s
150s expect-promoted n2 db
reaches "n2: agent: start db"
reaches "fencing * done"
reaches "n2: agent: promote db"
