# The resource got a new name and a new agent at once. The new probe found the service that the old name was about to stop.
seed 1, members 2, workers 0, slow-agents
60s configure n1 rename+agent=other
reaches "web on n2: stop succeeded"
reaches "web-b on n2: probe requested"
