# A cleanup erased a removed service whose interrupted stop was being repeated, so its address stopped first.
seed 6402024, members 2, workers 2, group, slow-agents, priority-delay, snapshots, validator
60s on operation move subject web
60s on fencing cleanup leader app
60.1s move n2 stack
60.5s on operation isolate subject for 2.3s
60.5s on operation kill-daemon subject
65.2s kill-and-start-slowly n1 for 9.6s
67.6s configure leader base+maintenance-mode=true
77.8s jump-clock leader -3600
86.4s configure-for-good leader base
264.3s on operation configure leader base+remove
268.6s configure leader base+agent=other
270s device-fails host for 34.5s
270s on daemon-start kill-service subject disk
270s kill-service host web
270.1s wipe-disk host
274.4s cleanup n2 web
reaches "agent: stop web"
reaches "the daemon ends"
reaches "cleanup of web" within 15s
