# The active daemon stayed down and fencing failed. The backup accepted that the machine was off, although it answered.
seed 4, members 2, workers 0, validator, priority-delay
20s protect n2 web
25s device-fails n1 for 150s
30s kill-and-start-slowly n2 for 90s
75s confirm-unchecked n2
reaches "fence *: it does not answer"
reaches "fence-confirm exits with 1"
