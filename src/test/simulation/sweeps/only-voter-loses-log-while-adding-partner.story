# Guards no fix: the steps missed the situation below with this seed and the next four.
# The only voter lost its log while it was sending it to its partner. The partner kept following it, and status gave no remedy.
seed 1, members 2, workers 0, validator, slow-disks
60s shut-down n1 for 20s
85.64s lose-log n2
