# Guards no fix: the steps missed the situation below with this seed and the next four.
# A policy lets a member start services without quorum. Its log lacked the start on another node.
seed 3880360, members 3, workers 0, two-links, group, no-ordering-rules
54.5s configure leader base+parameters=9
480s device-fails host for 23.2s
480.1s wipe-disk host
499.4s separate n1 n3 for 31.5s
