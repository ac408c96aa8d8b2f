# An idle member leaves, and the last one must stop its services. (Pacemaker 0b6890554a)
seed 1, members 3, workers 0
60s power-loss n1
90s shut-down n2
reaches "story: 90s shut-down"
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "agent: stop web"
