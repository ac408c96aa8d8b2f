# Guards no fix: the steps missed the situation below with this seed and the next four.
# The start of a device waits for a fencing while the daemon stands still. It was listed as failed.
seed 52907, members 2, workers 0, witness, two-links, anti-colocation, slow-disks
60.1s shut-down leader for 215s
76.1s lose-packets q for 7.9s
83.5s cut-link q 1 for 9.9s
270.1s power-loss n1 for 24.1s
277.6s standby n1 for 8.9s
280.7s fill-disk leader for 23.1s
285.6s lose-packets q for 9.2s
480.1s isolate n1
480.3s on election pause-daemon subject for 26s
