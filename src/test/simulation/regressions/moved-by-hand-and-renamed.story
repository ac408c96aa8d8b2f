# The claim of a node that has left counts for a new resource, even one with other parameters, and in every later plan.
seed 1, members 3, workers 0
30s move n3 web
60s configure n2 maintenance-mode=true
65s move-if-unmanaged n1 web
70s shut-down n1 for 100s
75s maintenance n1 for 80s
80s configure n2 rename+parameters=5
reaches "web is moved here by hand"
reaches "web-b on *: start refused by the safety gate"
reaches "fencing succeeded"
