# Each of two members tries to fence the other at once. (Pacemaker e965dde002)
seed 1, members 2, workers 0, anti-colocation
60s partition n1 n1 for 40s
reaches "fence n*: it does not answer"
reaches "fence n*: it does not answer" within 1s
reaches "is fenced"
