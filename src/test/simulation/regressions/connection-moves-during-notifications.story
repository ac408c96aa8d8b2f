# The notifications on a remote node and the move of its connection waited for each other.
seed 395, members 3, workers 1, promotable, slow-disks, remote-node
480.1s shut-down n1
480.2s kill-daemon w1 for 25.2s
reaches "requests its shutdown"
reaches "notify requested"
reaches "w1 on *: migrate_from succeeded"
