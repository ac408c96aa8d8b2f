# The signer's machine is lost while n2 is starting its instance. The spare on n3 waits only for the fencing, under any leader.
seed 1, members 3, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
59s expect-promoted n1 db
60s power-loss n1 for 100s
80s expect-promoted n3 db
80s expect-running n3 address
reaches "n2: agent: start db"
reaches "story: 60s power-loss"
reaches "n3: agent: promote db"
