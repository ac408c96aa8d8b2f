# The disk of the only voter hangs while it adds the other member.
seed 4704808, members 2, workers 0, two-links, priority-delay, power-check, validator
25s configure-for-good n1 base+resource-stickiness=100+enable-startup-probes=false
70s block-replication host for 215s
85.2s kill-service host web
280s hang-disk host for 215s
291.1s kill-service host web
reaches "is not a member yet: a new voter does not catch up"
reaches "story: 280s hang-disk"
reaches "continues without the vote of *: * cannot write to /data: its disk hangs"
