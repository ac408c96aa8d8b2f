# One disk hangs, the other member loses its log, and the pair is split. A marked service must not keep running twice.
# No particular fix is known to make these steps pass.
seed 8400290, members 2, workers 0, group, network-check, safe-twice
280s hang-disk leader all for 215s
283.5s configure n1 signer
300.8s kill-service host web
480.1s wipe-disk host
483.2s configure n1 parameters=2
486.4s separate n1 n2 for 3.9s
491.7s standby host
reaches "continues without the vote of *: * cannot write to /data: its disk hangs"
reaches "story: 486.4s separate"
reaches "has lost its log and cannot vote"
