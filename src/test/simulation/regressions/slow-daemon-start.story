# A killed daemon needs 12 s to start. Its node was fenced when the daemon opened its port.
seed 1, members 3, workers 0
60s kill-and-start-slowly n3 for 12s
