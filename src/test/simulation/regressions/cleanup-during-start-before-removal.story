# A cleanup erased the record of a running start, so a removed group stopped out of order.
seed 1, members 2, workers 0, group
60s agent-hangs n1 start for 15s
60s agent-hangs n2 start for 15s
60s kill-service n1 app
60s kill-service n2 app
72s cleanup n1 app
73s configure-for-good leader base+remove-group
reaches "cleanup of app"
reaches "app on *: start cancelled"
reaches "agent: stop disk"
