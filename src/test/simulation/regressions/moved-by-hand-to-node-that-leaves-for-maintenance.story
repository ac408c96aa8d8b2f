# The claim of n1 counts although n1 is in maintenance, because web was not managed anywhere when n1 left.
seed 1, members 3, workers 0
30s move n3 web
60s configure n2 maintenance-mode=true
65s move-if-unmanaged n1 web
70s shut-down n1 for 60s
75s maintenance n1 for 40s
80s configure n2 base
reaches "web is moved here by hand"
reaches "web on *: start refused by the safety gate"
reaches "`maintenance` of * is `false`"
