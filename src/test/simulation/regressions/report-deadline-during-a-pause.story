# A node's time to report expired while the leader was paused, and it was fenced.
seed 320871, members 4, workers 0
60.1s shut-down host for 215s
74s shut-down leader for 12.5s
270s on daemon-start power-loss n3 for 9.1s
270s on "may only be cut off" pause-event-loop leader for 29.8s
reaches "may only be cut off from this member: it has 5 s to report"
reaches "pause-event-loop" within 5s
