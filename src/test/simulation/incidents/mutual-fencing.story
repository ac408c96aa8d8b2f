# Each of two members tries to fence the other at once. (Pacemaker e965dde002)
seed 1, members 2, workers 0, anti-colocation
60s partition n1 n1 for 40s
reaches "fence n*: peer"
reaches "fence n*: peer" within 1s
reaches "is fenced"
