# A daemon is killed on the node of a fencing device. The device was listed as failed.
seed 1009, members 3, workers 0
72.9s kill-daemon n1
reaches "joined the cluster (daemon started)"
reaches "power on n1: probe"
