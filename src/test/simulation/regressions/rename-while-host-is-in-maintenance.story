# A resource is renamed while its host is in maintenance, where it is not probed. It ran twice.
seed 1, members 2, workers 0
60s maintenance n2 for 80s
90s configure-for-good n1 base+rename+parameters=3+ban-undiscovered=n2
reaches "web-b on *: start refused by the safety gate"
reaches "`maintenance` of * is `false`"
reaches "agent: stop web"
