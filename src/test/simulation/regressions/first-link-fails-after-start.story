# A worker's only link failed just after the member had started. It was fenced before it had tried its second link.
seed 411981, members 1, workers 2, two-links, slow-agents, slow-disks
60.1s kill-service w2 web
75.9s kill-daemon w2
270s on daemon-start power-loss subject for 14.8s
270s on election cut-link w2 1 for 215s
270.1s kill-and-start-slowly n1 for 4s
reaches "story: 270s on election cut-link"
reaches "the link with w2*is up" within 5s
