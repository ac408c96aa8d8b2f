# The resource got its former name back while it was starting. It started under that name before the other one had stopped.
seed 1, members 2, workers 0, slow-agents
60s configure n1 rename
61s on operation configure leader base
reaches "agent: start web"
reaches "web-b on *: start cancelled"
