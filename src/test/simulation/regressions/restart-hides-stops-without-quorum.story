# The leader has not seen that n2 stopped db. It is probed before address starts, although startup probes are disabled.
seed 2, members 3, workers 0, promotable
20s configure n1 enable-startup-probes=false
70s isolate n1 for 60s
70s isolate n2 for 60s
70s isolate n3 for 60s
128s kill-daemon n2
reaches "agent: stop db"
reaches "story: 128s kill-daemon"
reaches "db on n2: probe requested"
