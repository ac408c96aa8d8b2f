# The backup boots, and starts the validator before its daemon runs. Its probe made the cluster restart the healthy one too.
seed 1, members 2, workers 0, priority-delay, validator, unit
55s protect host web
60s shut-down bystander
75s power-loss bystander for 10s
85.5s foreign-start bystander web
120s expect-absent bystander web
reaches "web is started from outside"
reaches "web on *: started outside the cluster"
