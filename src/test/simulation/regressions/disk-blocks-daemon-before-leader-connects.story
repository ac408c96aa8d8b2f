# n1 is blocked by its disk before it has heard of n2, so it did not tell n2. web stayed down, and the status said nothing.
seed 9101168, members 2, workers 0, witness, two-links, group, anti-colocation, slow-agents, priority-delay, fencing-off
64s power-loss n2 for 215s
270s on election pause-daemon subject for 21.3s
270.1s kill-daemon n1
270.8s on election pause-daemon leader for 23.6s
284s kill-service host web
290.8s hang-disk n1 for 215s
360s expect-running n2 web
reaches "story: 290.8s hang-disk"
reaches "n1 counts as lost: its daemon is blocked"
