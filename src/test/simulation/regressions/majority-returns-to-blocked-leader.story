# A leader that could not commit continues its term when the majority returns.
seed 1, members 4, workers 0
50s move n1 web
60s wipe-disk n4
60s on "n4: listening" isolate n3 for 40s
reaches "the leader has no majority of members with a log"
reaches "is a member"
