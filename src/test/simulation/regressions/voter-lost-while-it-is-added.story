# A member without a log is cut off while it is added again. The other two acted as a pair, and fenced it for ever.
seed 2791, members 3, workers 1, group
292.7s pause-daemon leader for 18.4s
480s on voter-change isolate subject
490.7s wipe-disk n3
