# A node is cut off before its first lease, and is marked as lost only later. This is a documented wait.
seed 72193, members 3, workers 0, watchdogs
60.1s shut-down host for 215s
72s move host web
79.4s cleanup n1 web
270.1s shut-down host for 3.3s
270.9s on assignment isolate subject for 215s
reaches "watchdog lease: required"
reaches "story: 270.9s on assignment isolate" within 2s
reaches "the watchdog resets this machine"
