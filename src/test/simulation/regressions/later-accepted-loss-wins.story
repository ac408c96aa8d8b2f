# Both members accept a loss in turn, the first one twice.
seed 1, members 2, workers 0, validator, priority-delay
30s power-loss n2 for 270s
80s power-loss n1 for 20s
120s confirm-accepting-loss n2
170s power-loss n1 for 20s
210s confirm-accepting-loss n2
250s power-loss n1 for 150s
330s confirm-accepting-loss n1
395s protect n2 web
reaches "accepts the loss"
reaches "accepts the loss"
reaches "accepts the loss"
reaches "n1: `n2` has a later log"
