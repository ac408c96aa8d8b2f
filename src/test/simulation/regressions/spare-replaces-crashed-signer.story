# The signer crashes, and needs 90 s to start. The spare is promoted after the next monitor, and stays so meanwhile.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min
59s expect-promoted n1 db
59s start-slowly n1 db for 60s
60s kill-instance n1 db
75s expect-promoted n2 db
75s expect-running n2 address
145s expect-promoted n2 db
200s expect-promoted n1 db
210s kill-instance n1 db
225s expect-promoted n2 db
300s expect-promoted n2 db
reaches "db on *: monitor failed"
reaches "n2: agent: promote db" within 5s
