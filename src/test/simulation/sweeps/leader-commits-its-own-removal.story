# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member that has lost its log takes over while its old vote is being removed. It must restart, and get a new one.
seed 535030, members 6, workers 0, witness, slow-disks
286.6s standby host for 215s
480s on fault kill-and-start-slowly n4 for 12.2s
486s wipe-disk leader
486.4s cleanup leader web
488.6s shut-down leader for 9.5s
490.6s shut-down leader for 1.7s
