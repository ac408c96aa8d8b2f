# A cleanup erased the first member of a stopping group on a node that is never probed for it. It started elsewhere without a stop.
seed 1, members 2, workers 0, group, slow-agents
50s move n2 stack
100s on operation cleanup n1 stack
100.1s configure n1 ban-undiscovered=n2
reaches "cleanup of stack"
reaches "disk on *: counts as active again"
