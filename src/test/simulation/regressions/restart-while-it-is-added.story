# A member that restarted while it was being added had a log but no vote, and never asked for one.
seed 1, members 3, workers 0
60s wipe-disk n1
60s on "n1 is being added to the members" kill-daemon n1
reaches "is being added to the members"
reaches "n1: the daemon ends" within 0.1s
reaches "n1: joined"
