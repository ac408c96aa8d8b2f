# A resource is renamed while its host is lost. The host returned without its history, and the service ran twice.
seed 1, members 3, workers 0
59s device-fails host for 60s
60s kill-and-start-slowly host for 40s
85s configure-for-good n1 base+rename+parameters=3+ban-undiscovered=n3
reaches "fencing failed"
reaches "story: 85s configure-for-good"
reaches "joined the cluster"
reaches "agent: stop web"
