# The network splits while a new pair probes its resources. (ClusterLabs users list, August 2015)
seed 1, members 2, workers 0, group
7.02s partition n1 n1 for 60s
reaches "fence *: it does not answer"
reaches "is fenced"
