# One of a pair loses power while the other one's daemon starts. That one knew no configuration, and fenced nobody.
seed 1384, members 2, workers 0
480s on fault kill-and-start-slowly n1 for 12s
491.9s power-loss n2
reaches "fence *: it does not answer"
reaches "is fenced"
