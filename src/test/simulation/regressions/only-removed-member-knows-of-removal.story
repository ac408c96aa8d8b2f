# The leader dies before it has stored the removal of the other member, which then did not vote for it.
seed 51761, members 2, workers 0, two-links, group
60s on voter-change kill-daemon leader
60.1s shut-down host for 23.1s
reaches "has failed while it was removing this member"
