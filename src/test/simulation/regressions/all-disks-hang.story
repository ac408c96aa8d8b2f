# Shared storage stalls. No member could take over, so the leader stays, and nothing is stopped.
seed 1, members 3, workers 0
30s protect n3 web
30s hang-disk n1 for 40s
30s hang-disk n2 for 40s
30s hang-disk n3 for 40s
31s set-attribute n1
reaches "cannot write to /data: its disk hangs"
reaches "`note1` of * is `yes`"
reaches "the disk works again"
