# The monitor of a blocked service keeps running. After the cleanup, it must not repeat its last result.
seed 1, members 2, workers 0, validator
25s configure-for-good n1 base+migration-threshold=1+on-fail=block
60s kill-service n2 web
130s cleanup n1 web
132s protect n2 web
reaches "web on *: monitor failed"
reaches "cleanup of web"
reaches "agent: start web"
