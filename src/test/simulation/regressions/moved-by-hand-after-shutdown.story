# The service was moved by hand to a node whose daemon had stopped during the same maintenance.
seed 1, members 3, workers 0
60s configure n1 maintenance-mode=true
70s shut-down n1
80s move-by-hand n1 web
110s configure n2 base
140s expect-running n2 web
reaches "story: 80s move-by-hand"
reaches "web on *: start refused by the safety gate"
reaches "is fenced"
