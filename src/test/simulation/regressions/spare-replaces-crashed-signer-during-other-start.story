# An earlier transition is still starting the instance on n2 when the signer crashes. The spare on n3 waits for neither start.
seed 1, members 3, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
59s expect-promoted n1 db
59s start-slowly n1 db for 60s
60s kill-instance n1 db
75s expect-promoted n3 db
75s expect-running n3 address
reaches "n2: agent: start db"
reaches "db on *: monitor failed"
reaches "n3: agent: promote db"
