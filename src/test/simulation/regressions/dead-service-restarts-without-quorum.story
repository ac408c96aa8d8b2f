# Web has died on n3, which may restart it without quorum. Other members without quorum must not start it too.
seed 3, members 5, workers 0, slow-agents, no-fencing-rules, no-ordering-rules
20s configure n1 no-quorum-policy=freeze
30s move n3 web
60s kill-service n3 web
60s pause-daemon leader for 31s
72s isolate n1 for 60s
72s isolate n2 for 60s
72s isolate n3 for 60s
72s isolate n4 for 60s
reaches "web on *: monitor failed"
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web on *: start refused by the safety gate"
