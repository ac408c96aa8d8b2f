# A member that had been suspended carried out a fencing that the leader had cancelled meanwhile.
seed 320687, members 3, workers 0, two-links, anti-colocation
60s device-fails host for 29.1s
60s on assignment fade-link subject used for 215s
60s on fault pause-event-loop subject for 0.4s
60.1s kill-service host spare
60.6s on assignment isolate subject for 5.2s
74.2s pause-daemon n1 for 29.3s
reaches "fencing failed"
reaches "story: 74.2s pause-daemon"
reaches "rejoined the cluster (daemon kept running)"
