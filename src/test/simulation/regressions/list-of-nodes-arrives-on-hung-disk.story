# A new daemon wrote the list of nodes to a disk that hung, before it could report that. Each of its operations waited for a minute.
seed 1, members 3, workers 0, spare-machines
60s kill-daemon n1
61s hang-disk n1 for 215s
63s change-nodes m1 add
75s configure leader base+agent=other
120s expect-running n2 web
reaches "cannot write to /data: its disk hangs"
reaches "is being added"
