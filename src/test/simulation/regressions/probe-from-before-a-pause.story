# After a pause, a member fenced the other one on the result of a probe from before the pause.
seed 313895, members 2, workers 0, group, anti-colocation, slow-disks
282.1s set-attribute n1
480s on fencing pause-daemon subject for 23.9s
480.1s isolate host for 1s
481.4s kill-daemon n2
498.5s set-attribute n2
reaches "is unreachable"
reaches "pause-daemon" within 0.1s
