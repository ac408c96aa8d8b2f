# The leader changes during the device's delay, and the node returns. The former leader fenced it nevertheless.
seed 1, members 3, workers 0, device-delay
60s move n3 web
90s isolate n3 for 8s
97s pause-daemon leader for 3s
reaches "fencing starts here, for"
reaches "story: 97s pause-daemon"
reaches "rejoined the cluster (daemon kept running)"
reaches "fencing failed here (its leader's term is over)"
