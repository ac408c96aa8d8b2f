# The daemon restarts while it stops a removed resource. The address stopped before the service.
seed 3899841, members 2, workers 0, slow-agents, validator
60s configure-for-good leader base+rename
100s configure-for-good leader base+prefer=n2
100s on operation kill-daemon subject
100s on daemon-start configure-for-good leader base+remove
reaches "agent: stop web"
reaches "the daemon ends" within 2s
reaches "agent: stop vip1"
