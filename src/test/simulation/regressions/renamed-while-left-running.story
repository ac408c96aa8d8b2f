# A service ran without its daemon. Under a new name it counted as stopped there, and started on the other node.
seed 1, members 2, workers 0
60s maintenance n2
70s shut-down n2
75s protect n2 web
100s configure n1 rename
reaches "shutdown allowed"
reaches "web-b on *: start refused by the safety gate"
reaches "fencing succeeded"
