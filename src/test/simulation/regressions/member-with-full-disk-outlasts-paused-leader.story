# A member that worked for the leader without a log counted its grace period from the failure of its log. So it stopped
# the validator at once when the leader paused half a minute later.
seed 4, members 3, workers 0, validator, priority-delay
20s protect n3 web
24s fill-disk n3 for 70s
61s pause-daemon leader for 8s
reaches "replication failed"
reaches "story: 61s pause-daemon"
reaches "the machine answers, its daemon does not respond"
