# No fault: with slow agents, a new plan started the address before the promotion had ended.
seed 1034, members 3, workers 0, two-links, group, promotable, slow-agents, watchdogs
1s expect-stopped n1 address
reaches "agent: promote db"
reaches "promote succeeded"
reaches "agent: start address"
