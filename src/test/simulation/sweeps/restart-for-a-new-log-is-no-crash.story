# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member that drops its log restarts on purpose, and is not counted as crashing.
seed 5511669, members 2, workers 0, witness, watchdogs, priority-delay, validator, watchdog-level, node-timeout
60s device-fails leader for 25s
60s on election kill-daemon subject
60s on fault isolate subject for 25.2s
60.1s pause-daemon leader for 3.6s
60.5s on election partition subject n2 for 0.7s
61.3s device-fails host for 70s
61.4s fence host
270s device-fails n1 for 215s
270s on daemon-start power-loss subject for 0.6s
270s kill-service host web
270.1s restart n1
271s on daemon-start fade-link leader 0 for 5s
274.3s device-fails host for 74s
274.4s fence host
294.3s damage-snapshot q
319.1s follow-status leader
480s on voter-change power-loss subject for 2s
480s on voter-change isolate subject for 2.4s
480s on fencing move leader web
480.1s wipe-disk n1
