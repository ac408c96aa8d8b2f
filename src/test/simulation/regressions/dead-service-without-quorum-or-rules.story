# A node without quorum restarted a service that had died there, and had been started elsewhere after a cleanup.
seed 1, members 3, workers 0, no-ordering-rules
30s configure-for-good n1 base+no-quorum-policy=ignore+enable-startup-probes=false+on-fail=block
60s kill-service host web
80s move n1 web
90s cleanup n1 web
120s device-fails n3 for 60s
121s partition n3 for 50s
reaches "cleanup of web"
reaches "web on *: may be active (this member's log lacks its start)"
reaches "web on *: start refused by the safety gate"
