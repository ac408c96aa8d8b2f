# A machine that has rebooted unnoticed is lost before its first lease, which is a documented wait.
seed 60133, members 3, workers 0, anti-colocation, watchdogs, slow-disks
480s on operation power-loss subject for 0.5s
480s on operation power-loss subject
480.1s kill-service host spare
reaches "story: 480s on operation power-loss"
reaches "fencing failed"
reaches "the cluster waits"
