# Shared storage stalls under a pair, and one disk recovers a little earlier. Nobody is fenced, and nothing is stopped.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s protect n2 web
30s hang-disk n1 for 25s
30s hang-disk n2 for 28s
31s set-attribute n1
reaches "cannot write to /data: its disk hangs"
reaches "the disk works again"
reaches "`note1` of * is `yes`"
