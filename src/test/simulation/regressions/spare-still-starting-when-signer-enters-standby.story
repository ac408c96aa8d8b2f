# The signer's node enters standby while n2 is starting its instance. The spare on n3 takes the role at once.
seed 1, members 3, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
60s standby n1 for 100s
68s expect-promoted n3 db
68s expect-running n3 address
reaches "n2: agent: start db"
reaches "story: 60s standby"
reaches "n3: agent: promote db"
