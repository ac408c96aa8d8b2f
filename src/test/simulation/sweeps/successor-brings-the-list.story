# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member learned of a new address from that node itself, and took it for unreachable from then on.
seed 11745, members 5, workers 1, two-links, anti-colocation, promotable, fencing-off, guest-node, spare-machines
54.3s change-nodes p1 add
60s on election partition subject n4,n1 for 215s
60s on election pause-daemon subject for 2.1s
60.1s kill-daemon leader
60.9s change-nodes leader readdress
100s power-on n4
270.1s power-loss n5 for 15.2s
291.199s on voter-change power-loss leader for 23.4s
291.2s change-nodes n3 remove
