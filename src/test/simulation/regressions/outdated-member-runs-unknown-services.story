# The disk of n3 fills before web is configured. Without quorum, n3 must stop web, and then its address.
seed 1, members 3, workers 0, validator
30s configure-for-good leader base+remove
40s fill-disk n3 for 200s
60s configure-for-good leader base+prefer=n3+ban=n1+ban=n2
100s power-loss n1 for 100s
reaches "web on *: is not in this member's configuration"
reaches "agent: stop web"
reaches "agent: stop vip1"
