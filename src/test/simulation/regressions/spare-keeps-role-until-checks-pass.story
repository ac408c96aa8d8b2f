# The preferred instance restarts, and its check fails for a minute. Its pass from before the restart does not count.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min+db-check=healthy
59s expect-promoted n1 db
60s standby n1 for 20s
70s checks-fail n1 for 70s
95s expect-promoted n2 db
135s expect-promoted n2 db
160s expect-promoted n1 db
reaches "db: check `healthy` does not pass: Connection refused"
reaches "db: check `healthy` passes"
reaches "n1: agent: promote db"
