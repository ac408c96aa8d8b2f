# An exporter pulls the validator in on the backup, twice. Nothing watched a stopped unit, so both validators kept running.
seed 1, members 2, workers 0, priority-delay, validator, unit
55s protect host web
60s foreign-start bystander web
62s expect-absent bystander web
80s foreign-start bystander web
82s expect-absent bystander web
reaches "web on *: started outside the cluster"
reaches "agent: stop web"
reaches "web on *: started outside the cluster"
reaches "agent: stop web"
