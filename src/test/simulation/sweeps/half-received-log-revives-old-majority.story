# Guards no fix: the steps missed the situation below with this seed and the next four.
# n3 missed two additions. The half-received log of n2 ends before them.
# A disk must hang just after the entries arrive, and before they are synced.
seed 1, members 3, workers 0, spare-machines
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
160s shut-down n3 for 190s
180s change-nodes p1 add
230s change-nodes m1 add
280s move p1 web
290s set-attribute n1
300s block-replication n2 for 15.1s
300s wipe-disk n2
315.171s hang-disk n2 for 4.5s
319.0s power-loss n2 for 25s
340s partition n2 n3 for 120s
