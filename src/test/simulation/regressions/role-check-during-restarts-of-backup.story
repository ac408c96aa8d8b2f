# The role check of the active member failed from the exit of the backup's daemon until the next election.
seed 4, members 2, workers 0, validator, priority-delay
20s protect n2 web
25s expect-role-check n2 web for 110s
30s restart n1
65s kill-daemon n1
100s kill-and-start-slowly n1 for 3s
reaches "is unreachable"
reaches "joined the cluster (daemon started)"
reaches "story: 65s kill-daemon"
reaches "story: 100s kill-and-start-slowly"
