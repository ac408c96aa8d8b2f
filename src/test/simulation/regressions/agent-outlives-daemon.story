# The daemon is killed during a slow start, and the resource is moved. The old agent then started it a second time.
seed 1, members 2, workers 0, slow-agents
60s move n1 web
90s standby n1 for 4s
90s move n2 web
98s on operation kill-daemon subject
103s move n1 web
