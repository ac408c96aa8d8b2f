# A hung member restarted, and got a fencing again that the leader had cancelled.
seed 301591, members 5, workers 1
60s device-fails n3 for 22.9s
60.1s power-loss n3 for 13.7s
76.5s pause-event-loop n5 for 31s
reaches "fencing failed"
reaches "story: 76.5s pause-event-loop"
reaches "the machine answers, its daemon is starting"
reaches "fencing failed (reboot, the leader no longer requests it)"
