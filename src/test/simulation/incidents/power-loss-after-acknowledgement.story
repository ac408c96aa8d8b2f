# All machines lose their power right after a change. (etcd issue 14370)
seed 1, members 3, workers 0
60s set-attribute n1
60.02s power-loss n1 for 5s
60.02s power-loss n2 for 5s
60.02s power-loss n3 for 5s
reaches "`note1` of * is `yes`"
reaches "story: 60.02s power-loss" within 0.1s
reaches "leads"
