# The old primary must be gone before another is promoted. (GitHub, 21 October 2018)
seed 1, members 3, workers 0, promotable
60s partition n1 n1 for 43s
200s partition n2 n2 for 43s
reaches "fencing succeeded"
reaches "agent: promote db"
