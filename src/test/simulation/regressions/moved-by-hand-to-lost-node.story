# No rule has n2 fenced. Its claim keeps web from starting elsewhere.
seed 1, members 3, workers 0, no-fencing-rules, no-ordering-rules
30s move n3 web
60s configure n1 is-managed=false
70s isolate n2 for 100s
80s move-if-unmanaged n2 web
90s configure n1 base
reaches "web is moved here by hand"
reaches "web on *: start refused by the safety gate"
