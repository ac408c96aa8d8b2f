# A request to fence a node that nothing can fence must not block recovery.
seed 5521798, members 5, workers 0, slow-agents, watchdogs, fencing-off, node-timeout
25s configure-for-good n1 base+on-fail=fence
67.9s device-fails leader for 45s
68s fence leader
70s fill-disk leader for 215s
88.2s kill-service host web
100s power-on n1
100s power-on n2
100s power-on n3
100s power-on n4
100s power-on n5
107.3s follow-status leader
270s on daemon-start fade-link subject 0 for 28.8s
270s on daemon-start isolate subject for 3.5s
270.1s kill-and-start-slowly host for 14.9s
282.6s device-fails n3 for 22s
282.7s fence n3
287.2s isolate n5 for 1.3s
287.8s restart host
310s power-on n1
310s power-on n2
310s power-on n3
310s power-on n4
310s power-on n5
reaches "requested the fencing of"
reaches "fencing failed"
