# The configuration changes and the daemon ends during a fencing. (Pacemaker f790763bc7, and its release 2.0.3)
seed 1, members 3, workers 1
59s on fencing apply leader
60s power-loss w1
60s on "changed the configuration" kill-daemon leader
reaches "w1: fencing starts here, for"
reaches "changed the configuration"
reaches "kill-daemon"
reaches "is fenced"
