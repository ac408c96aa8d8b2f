# A member whose configuration lacks a group loses quorum just after it has started it. It stopped both members at once.
seed 1, members 3, workers 0, validator
30s configure-for-good leader base+remove
40s fill-disk n3 for 200s
60s configure-for-good leader base+prefer=n3+ban=n1+ban=n2
60s on "n3: agent: start web" power-loss n1 for 100s
reaches "is not in this member's configuration"
reaches "agent: stop web"
reaches "agent: stop vip1"
