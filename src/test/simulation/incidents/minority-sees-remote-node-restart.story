# The member with the connection loses quorum, and the remote node's daemon restarts. Nobody may fence the remote node for
# that. (Pacemaker 0912256460, b0e6544bbf, PR #3856)
seed 1, members 3, workers 1, remote-node
40s move n1 w1
60s separate n1 n2 for 60s
60s separate n1 n3 for 60s
60s lose-power-switch n2 for 40s
60s lose-power-switch n3 for 40s
80s restart w1
reaches "fencing failed"
reaches "w1 on *: stop requested"
reaches "story: 80s restart"
