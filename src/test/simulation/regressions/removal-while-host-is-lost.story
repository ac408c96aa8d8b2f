# A resource is removed while its host is lost. The host returned, and nothing stopped the service.
seed 1, members 3, workers 0, validator
59s device-fails host for 60s
60s kill-and-start-slowly host for 40s
85s configure-for-good n1 base+remove
201s expect-stopped n1 web
reaches "fencing failed"
reaches "story: 85s configure-for-good"
reaches "joined the cluster"
reaches "web on *: stop requested"
