# The event loop pauses just after the disk has recovered. The member still reported the disk, and was fenced at once.
seed 3902074, members 2, workers 0, witness
61.7s hang-disk bystander for 16.3s
61.8s set-attribute leader
78s pause-event-loop bystander for 25s
reaches "disk fault"
reaches "story: 78s pause-event-loop"
reaches "reports no disk fault"
