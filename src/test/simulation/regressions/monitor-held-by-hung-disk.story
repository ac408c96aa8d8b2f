# A disk hangs while a probe records a running service. No result arrived, and the recovery waited for it.
seed 3891809, members 3, workers 0, promotable
50.4s configure leader base+failure-timeout=60s+no-quorum-policy=demote+enable-startup-probes=false+maintenance-mode=true
70s hang-disk n2 all for 215s
79.8s configure-for-good leader base+failure-timeout=60s+no-quorum-policy=demote+enable-startup-probes=false
87.5s kill-service host web
reaches "cannot write to /data: its disk hangs"
reaches "probe requested"
reaches "counts as lost: its daemon is blocked by its disk"
