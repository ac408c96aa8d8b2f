# The guest's machine was stopped under its service when it had to return to the host that it had just left.
seed 1, members 3, workers 1, guest-node, live-migration
30s move n1 vm
50s protect w1 web
60s move n2 vm
60s on "agent: migrate vm" move n1 vm
reaches "n1: agent: migrate vm"
reaches "n2: agent: migrate vm" within 10s
