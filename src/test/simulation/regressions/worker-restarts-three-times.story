# Orderly restarts of a worker node's daemon are no crashes.
seed 1, members 3, workers 1
60s restart w1
65.5s restart w1
71s restart w1
76.5s restart w1
82s restart w1
87.5s restart w1
reaches "w1: joined the cluster (daemon started)"
reaches "story: 65.5s restart" within 1s
reaches "w1: joined the cluster (daemon started)"
reaches "story: 71s restart" within 1s
reaches "w1: joined the cluster (daemon started)"
