# The leader's cancellation arrives after it has begun to stop its own resources under a later token.
seed 3892844, members 2, workers 2, anti-colocation, promotable, slow-agents, device-delay, fencing-off, snapshots, slow-disks
56s configure leader base+is-managed=false
60s on fencing cleanup leader web
60.1s kill-and-start-slowly host for 14.1s
60.4s on daemon-start power-loss subject for 8.3s
60.4s on daemon-start fade-link leader 0 for 1.1s
64s shut-down w2 for 27.4s
65s configure leader base+is-managed=false+rename+parameters=3
74.7s move host web
77.3s configure-for-good leader base+rename+parameters=3
reaches "w2: fencing requested"
reaches "fence n*: it does not answer"
reaches "w2: fencing failed here (the leader no longer requests it)" within 1s
