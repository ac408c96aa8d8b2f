# A cleanup does not erase the order in which the members of a removed group stop.
seed 1, members 2, workers 0, slow-agents, validator
60s configure leader remove
60.3s cleanup leader web
60s on "cleanup of web" kill-daemon leader
reaches "agent: stop web"
reaches "cleanup of web"
reaches "agent: stop vip1"
