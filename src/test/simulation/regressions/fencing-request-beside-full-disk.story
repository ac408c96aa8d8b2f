# `stonith fence` counted the vote of a member that could not write. The cluster lost its quorum, and the validator stopped.
seed 4, members 3, workers 0, validator, fencing-off
20s protect n3 web
24s fill-disk n3 for 90s
50s fence n2
reaches "cannot write to /data: No space left on device"
reaches "fence-node exits with 1"
