# Two members need each other for a majority. Each was reset before the other could renew its lease, without end.
seed 30413, members 3, workers 0, watchdogs
270s on fencing isolate n3 for 22s
270s on fault shut-down subject for 7.2s
282.9s partition leader n3 for 215s
reaches "watchdog lease: expired"
reaches "watchdog lease: renewed"
reaches "the watchdog resets this machine"
