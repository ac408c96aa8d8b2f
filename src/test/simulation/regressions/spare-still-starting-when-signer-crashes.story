# Both instances are starting after a crash. The spare is promoted when it runs, 40 s before the preferred one does.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
89s start-slowly n1 db for 60s
90s kill-instance n1 db
150s expect-promoted n2 db
reaches "n2: agent: start db"
reaches "db on *: monitor failed"
reaches "n2: agent: promote db"
