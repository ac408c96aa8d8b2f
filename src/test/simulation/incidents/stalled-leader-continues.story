# A leader stands still, is replaced, and continues. (Jepsen on etcd 3.4.3)
seed 1, members 3, workers 0, promotable
60s pause-daemon leader for 25s
65s move n1 web
84s move n2 web
reaches "deciding without a report of"
reaches "web on *: stop assigned again"
