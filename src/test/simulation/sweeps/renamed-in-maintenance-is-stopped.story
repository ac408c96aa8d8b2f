# Guards no fix: the steps missed the situation below with this seed and the next four.
# The stop of the former name ends the service, so the first monitor of the new name really fails.
seed 3703435, members 2, workers 0
25s configure-for-good n1 base+resource-stickiness=100
60s on daemon-start kill-daemon subject
60.1s restart n1
62.6s configure leader base+resource-stickiness=100+maintenance=true
68.9s maintenance n2 for 12.6s
71.6s configure leader base+resource-stickiness=100+maintenance=true+rename+parameters=3
80.1s drop-received leader 0 for 215s
91.3s configure-for-good leader base+resource-stickiness=100+rename+parameters=3
