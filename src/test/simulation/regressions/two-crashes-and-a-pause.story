# A daemon that stands still after two exits has not exited a third time.
seed 1000644, members 2, workers 0, group
69.7s lose-packets bystander for 16.2s
485.5s crash-loop bystander
494.1s pause-daemon bystander for 31s
reaches "the daemon ends"
reaches "the daemon ends"
reaches "story: 494.1s pause-daemon"
reaches "fence *: it does not answer"
