# An operator moves the role to a spare that is starting. The signer keeps it until the spare runs.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
40s start-slowly n2 db for 60s
40s standby n2 for 10s
60s move-promoted n2 db-clone
70s expect-promoted n1 db
135s expect-promoted n1 db
150s expect-promoted n2 db
reaches "agent: start db"
reaches "db-clone is moved to"
reaches "agent: demote db"
