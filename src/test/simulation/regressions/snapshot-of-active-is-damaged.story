# The active node restarts with a damaged snapshot. Its healthy service is left alone.
seed 1, members 2, workers 0, anti-colocation, priority-delay
30s protect n2 web
30s damage-snapshot n2
31s kill-service n1 spare
60s expect-running n1 spare
reaches "/data/log/log/b83a2ee1-3b60-3e02-9c4f-51e939db8614: wrong checksum"
reaches "continues without the vote of *: it has lost its log"
