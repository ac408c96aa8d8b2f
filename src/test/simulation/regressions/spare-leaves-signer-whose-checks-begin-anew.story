# The signer's checks begin anew after a restart of its daemon, and after a change. They fail within their startup period, which moves nothing.
seed 1, members 2, workers 0, promotable, checks, ready-spares
20s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min+db-check=healthy
59s expect-promoted n1 db
60s kill-daemon n1
60.1s checks-fail n1 for 60s
75s expect-promoted n1 db
115s expect-promoted n1 db
149.9s checks-fail n1 for 60s
150s configure-for-good n1 base+prefer-primary=n1+db-start-timeout=10min+db-check=synced
160s expect-promoted n1 db
205s expect-promoted n1 db
reaches "db: check `healthy` does not pass: Connection refused"
reaches "db: check `healthy` passes"
reaches "db: check `synced` does not pass: Connection refused"
reaches "db: check `synced` passes"
