# Failures that on-fail ignores do not add up to a delay of later stops.
seed 1, members 2, workers 0
20s configure n1 stop-on-fail=ignore+prefer=n1
40s agent-fails n1 stop for 400s
60s kill-service n1 web
75s kill-service n1 web
90s kill-service n1 web
105s kill-service n1 web
120s kill-service n1 web
135s kill-service n1 web
150s kill-service n1 web
165s kill-service n1 web
180s kill-service n1 web
195s kill-service n1 web
210s kill-service n1 web
225s kill-service n1 web
240s expect-running n1 web
reaches "web on *: stop failed"
reaches "agent: start web"
reaches "web on *: stop failed"
reaches "agent: start web"
reaches "web on *: stop failed"
