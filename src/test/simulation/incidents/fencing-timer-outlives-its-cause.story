# A node returns and shuts down while its fencing is delayed. (Pacemaker 40013b3083)
seed 1, members 3, workers 0, device-delay
60s isolate n3 for 4s
68s shut-down n3 for 3s
reaches "fencing starts here, for"
reaches "rejoined the cluster (daemon kept running)"
reaches "shutdown allowed"
