# A node that was shut down counted as reset by the watchdog that it had stopped, and web ran twice.
seed 11, members 3, workers 1, watchdogs
50s configure leader base+is-managed=false
60s move-by-hand n2 web
62s shut-down n2 for 150s
67s configure-for-good leader base
reaches "watchdog lease: no longer required"
reaches "web on w1: start refused by the safety gate"
reaches "fencing failed"
