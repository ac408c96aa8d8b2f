# The daemon is killed during a slow start, and the resource is moved. The old agent then started it a second time.
seed 4, members 2, workers 0, slow-agents
60s move n1 web
100s move n2 web
100.5s on operation kill-daemon subject
100.6s on daemon-start move n1 web
reaches "n2: agent: start web"
reaches "on operation kill-daemon" within 3s
reaches "on daemon-start move"
