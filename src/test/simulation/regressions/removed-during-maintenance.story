# A resource that was removed during a maintenance is stopped after it, also after a second change.
seed 1, members 3, workers 0
60s configure n1 maintenance-mode=true
70s configure n1 maintenance-mode=true+remove
80s configure n1 remove
100s expect-stopped n1 web
reaches "story: 70s configure"
reaches "story: 80s configure"
reaches "agent: stop web"
