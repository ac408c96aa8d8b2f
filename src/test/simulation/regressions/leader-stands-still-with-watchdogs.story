# The event loop of the leader stands still. It kept the leadership and renewed no lease, so every watchdog reset its node.
seed 3932662, members 3, workers 0, two-links, promotable, watchdogs, fencing-off
55s protect host web
78.1s pause-event-loop n1 for 31s
reaches "watchdog lease: expired"
reaches "watchdog lease: renewed"
reaches "the watchdog resets this machine"
