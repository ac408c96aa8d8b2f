# Syncs block on the leader, which kept its leadership although the others had a majority.
seed 1, members 2, workers 0, witness
30s hang-disk leader for 50s
31s kill-service n2 web
60s protect n2 web
reaches "cannot write to /data: its disk hangs"
reaches "the state was not replicated, so its actions are not started"
reaches "agent: start web"
