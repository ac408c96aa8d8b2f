# A hung service with `on-fail: block` starts again once the operator has ended it, and has cleaned up.
seed 208200015, members 2, workers 0, checks
25s configure-for-good n1 base+on-fail=block+multiple-active=stop_unexpected
279.181s kill-service n1 web
reaches "the operator ends the hung web"
reaches "cleanup of web"
reaches "agent: start web"
