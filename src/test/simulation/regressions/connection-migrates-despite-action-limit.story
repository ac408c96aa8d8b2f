# No limit keeps the connection of w1 between two members, where the loss of its target would have w1 fenced.
seed 1, members 2, workers 1, remote-node, anti-colocation
20s configure n1 node-action-limit=1
25s move n1 w1
30s move w1 web
40s move n1 spare
60s agent-hangs n2 start for 10s
60s move n2 spare
63s standby n1 for 100s
66s power-loss n2 for 100s
reaches "story: 63s standby"
reaches "w1 on *: migrate_from succeeded"
reaches "fencing * done"
