# The outdated log wins, while the other member runs the validator.
seed 1, members 2, workers 0, validator, priority-delay
20s jump-clock n1 86400
30s power-loss n2 for 270s
80s power-loss n1 for 20s
120s confirm-accepting-loss n2
170s power-loss n1 for 20s
210s confirm-accepting-loss n2
250s power-loss n1 for 150s
330s confirm-accepting-loss n1
395s protect n2 web
reaches "story: 330s confirm-accepting-loss"
reaches "has a later log"
reaches "vip1 on *: probe found the resource running"
