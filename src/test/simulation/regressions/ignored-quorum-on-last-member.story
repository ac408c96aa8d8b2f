# With no-quorum-policy ignore, the last member recovers web. The others return without reaching it, and must fence it first.
seed 1, members 3, workers 0
30s configure n1 no-quorum-policy=ignore
40s shut-down n3 for 80s
55s shut-down n2 for 65s
85s kill-service n1 web
110s expect-running n1 web
115s partition n1 for 60s
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web on *: monitor failed"
reaches "agent: start web"
reaches "is fenced"
