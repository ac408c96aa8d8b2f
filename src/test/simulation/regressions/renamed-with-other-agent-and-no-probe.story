# The new name has another agent, and is not probed where the old one stops.
seed 1, members 2, workers 0, slow-agents
30s configure n1 prefer=n1
70s configure n1 rename+agent=other+ban-undiscovered=n1
reaches "story: 70s configure"
reaches "web on n1: stop succeeded"
reaches "web-b on n2: start requested"
