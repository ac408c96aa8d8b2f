# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member with a disk that hung could not give up its vote, and the status did not offer a confirmation.
seed 8300191, members 2, workers 0, network-check, slow-disks, safe-twice
60s device-fails host for 24.2s
60s on fault lose-packets subject for 29.3s
60s on fault apply subject
60s on fencing cleanup leader web
60.1s wipe-disk host
60.2s on fencing isolate subject for 12.1s
68.1s kill-daemon host
69.4s separate n1 n2 for 11.2s
270s on election hang-disk subject all for 215s
270s on fencing isolate n2 for 215s
270s on operation lose-packets subject for 27.6s
270.1s kill-service host web
270.7s on operation isolate subject for 215s
274s move host web
274s separate n1 n2 for 15.5s
274.456s configure n1 signer
281s standby host for 12.2s
286.9s configure n1 unmark
319.1s follow-status leader
480s on fencing cleanup leader web
480.1s wipe-disk host
481.1s on voter-change isolate subject
491.7s separate n1 n2 for 38s
492.213s configure n1 parameters=2
494.2s restart n2
499.2s confirm-off n2
500.9s configure n2 unmark
502.5s configure n2 rename
