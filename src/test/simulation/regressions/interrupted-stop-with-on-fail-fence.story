# An interrupted stop is listed as a failed start. The start's on-fail option does not apply to it.
seed 1, members 3, workers 0, slow-agents
20s configure n1 start-on-fail=fence
30s move n2 web
60s on operation kill-daemon n2
60s move n3 web
reaches "n2: agent: stop web"
reaches "story: 60s on operation kill-daemon"
reaches "web on n2: stop requested"
