# The only member was paused just after its start. It then fenced the workers, which had had no time to connect.
seed 1, members 1, workers 2
60s restart n1
60s on election pause-daemon subject for 27s
