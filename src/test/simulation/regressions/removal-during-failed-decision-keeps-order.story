# The decision that finds the stop order of removed resources fails, and the change takes effect under the next leader.
seed 6501709, members 2, workers 0, two-links, priority-delay, validator
25s configure-for-good n1 base+no-quorum-policy=ignore+enable-startup-probes=false+shutdown-lock=true+shutdown-lock-limit=30s
60.1s wipe-disk n2
60.2s decision-throws n2
61.3s configure leader base+no-quorum-policy=ignore+enable-startup-probes=false+shutdown-lock=true+shutdown-lock-limit=30s+remove
reaches "internal error"
reaches "leads, epoch"
reaches "agent: stop vip1"
