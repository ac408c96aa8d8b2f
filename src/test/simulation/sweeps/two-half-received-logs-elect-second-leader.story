# Guards no fix: the steps missed the situation below with this seed and the next four.
# Both founders receive the log in part, and are a majority of its first voters.
# A disk must hang just after the entries arrive, and before they are synced.
seed 1, members 2, workers 0, spare-machines
30s cleanup n1 web
34s cleanup n1 web
38s cleanup n1 web
42s cleanup n1 web
46s cleanup n1 web
50s cleanup n1 web
54s cleanup n1 web
58s cleanup n1 web
62s cleanup n1 web
66s cleanup n1 web
70s cleanup n1 web
74s cleanup n1 web
78s cleanup n1 web
82s cleanup n1 web
86s cleanup n1 web
90s cleanup n1 web
94s cleanup n1 web
98s cleanup n1 web
102s cleanup n1 web
106s cleanup n1 web
110s cleanup n1 web
114s cleanup n1 web
118s cleanup n1 web
122s cleanup n1 web
126s cleanup n1 web
130s cleanup n1 web
134s cleanup n1 web
138s cleanup n1 web
142s cleanup n1 web
146s cleanup n1 web
150s cleanup n1 web
160s change-nodes p1 add
200s change-nodes m1 add
240s change-nodes r add
280s move p1 web
290s block-replication n1 for 35.1s
290s lose-log n1
325.116s hang-disk n1 for 4.5s
329.0s power-loss n1 for 71s
350s block-replication n2 for 15.1s
350s lose-log n2
365.319s hang-disk n2 for 4.5s
369.0s power-loss n2 for 31s
395s partition n1 n2 for 120s
