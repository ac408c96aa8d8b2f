# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# A worker node returns while a hung disk holds up the commit of its fencing.
seed 3702079, members 2, workers 2, promotable, fencing-off, snapshots
25s configure-for-good n1 base+resource-stickiness=INFINITY
57.1s configure leader base+resource-stickiness=INFINITY+ban-undiscovered=w2+base
63.6s lose-power-switch n1 for 215s
65.5s decision-throws leader
82.9s hang-disk w1 all for 12.3s
100s power-on n1
100s power-on n2
100s power-on w1
100s power-on w2
270s on fault separate subject w1 for 11.5s
270s on voter-change standby subject for 215s
270.4s lose-power-switch w2 for 29.5s
279.8s wipe-disk leader
285.5s separate w1 n2 for 16.2s
323.6s follow-status leader
480s on fault drop-sent subject 0 for 1.4s
480s agent-hangs n1 demote for 19.4s
480s agent-hangs n2 demote for 4.1s
480s agent-hangs w1 demote for 7.1s
480s agent-hangs w2 demote for 14.7s
480.1s standby primary for 15.7s
486.6s isolate leader for 5s
487.4s wipe-disk n1
489.8s hang-disk leader all for 26.1s
520s power-on n1
520s power-on n2
520s power-on w1
520s power-on w2
