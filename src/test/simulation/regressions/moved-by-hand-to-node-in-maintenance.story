# web is managed again while the node to which it was moved by hand stays in maintenance. That node must be probed too.
seed 1, members 3, workers 0
30s configure n1 prefer=n1
50s maintenance n2 for 100s
60s configure n1 prefer=n1+is-managed=false
70s move-by-hand n2 web
80s configure n1 prefer=n1
reaches "story: 70s move-by-hand"
reaches "web on *: probe found the resource running"
reaches "`maintenance` of * is `false`"
