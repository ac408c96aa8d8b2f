# Guards no fix: the steps missed the situation below with this seed and the next four.
# One of a pair loses its log while fencing fails, and restarts again. Fencing was not tried any more.
seed 1, members 2, workers 0
60s device-fails n1 for 35s
60s device-fails n2 for 35s
61s wipe-disk n2
80s kill-daemon n2
