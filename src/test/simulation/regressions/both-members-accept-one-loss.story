# The member with the earlier confirmation regains its vote, and takes over later.
seed 1, members 2, workers 0, validator, priority-delay
30s power-loss n2 for 120s
30s power-loss n1 for 20s
70s confirm-accepting-loss n2
120s power-loss n1 for 110s
180s confirm-accepting-loss n1
260s show-status n2
260s show-status n1
300s power-loss n2 for 100s
390s expect-running n1 web
reaches "confirms that * is down, and accepts the loss of changes that only it has"
reaches "story: 180s confirm-accepting-loss"
reaches "has a later log"
reaches "fencing * done"
