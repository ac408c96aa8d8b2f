# A member without a log is cut off while it is added again. The other two acted as a pair, and fenced it for ever.
seed 2791, members 3, workers 1, group
292.7s pause-daemon leader for 18.4s
490s on "n3 is being added to the members" isolate n3
490.7s wipe-disk n3
reaches "is being added to the members"
reaches "isolate n3" within 0.1s
reaches "is fenced"
