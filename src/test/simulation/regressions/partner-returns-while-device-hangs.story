# While the device has not answered, the status must not blame a firewall.
seed 5521601, members 2, workers 0, two-links, priority-delay, fencing-off, node-timeout
60.1s wipe-disk host
60.7s on daemon-start power-loss subject for 3s
61s on daemon-start kill-daemon subject
68.9s device-hangs host for 82s
69s isolate host for 55s
75.7s kill-daemon host
76.1s cleanup host web
107.8s follow-status leader
reaches "the cluster waits"
