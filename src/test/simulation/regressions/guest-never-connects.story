# The guest boots again and again, and its failures expire. The service that prefers it waited for ever.
seed 1, members 3, workers 1, guest-node
25s configure-for-good n1 base+failure-timeout=20s
60s kill-service n1 vm
60s isolate w1 for 200s
130s expect-running n1 web
200s expect-running n1 web
320s protect w1 web
reaches "w1 on *: start failed"
reaches "w1 on *: fail count cleared"
