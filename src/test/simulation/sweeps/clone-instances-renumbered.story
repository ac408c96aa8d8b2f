# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# Histories are erased while a node with an instance is lost. (Pacemaker ffe1f156b1)
seed 1, members 3, workers 0, promotable
60s power-loss n1 for 10s
60.5s cleanup n2 db
75s cleanup n2 db
