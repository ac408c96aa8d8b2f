# During maintenance the service was moved by hand to a node whose daemon then stopped. Afterwards it started on its former node.
seed 1, members 2, workers 0
60s configure n1 maintenance-mode=true
70s move-by-hand n1 web
80s shut-down n1
110s configure n2 base
140s expect-running n2 web
reaches "story: 70s move-by-hand"
reaches "web on *: start refused by the safety gate"
reaches "is fenced"
