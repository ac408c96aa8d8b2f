# The members of a removed group stop in their former order, although the leader's daemon dies meanwhile.
seed 1, members 3, workers 0, group, slow-agents
90s configure n1 remove-group
90.5s kill-daemon n2
reaches "agent: stop app"
reaches "story: 90.5s kill-daemon" within 1s
reaches "agent: stop disk"
