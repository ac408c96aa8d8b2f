# A probe finds the service under its new name. The stop of the former name is no failure of the new one.
seed 1, members 3, workers 0, slow-agents
20s configure n1 on-fail=fence
60s configure n1 on-fail=fence+maintenance-mode=true
70s configure n1 on-fail=fence+maintenance-mode=true+rename
80s configure n1 on-fail=fence+rename
reaches "web-b on *: probe found the resource running"
reaches "agent: stop web"
reaches "agent: start web"
