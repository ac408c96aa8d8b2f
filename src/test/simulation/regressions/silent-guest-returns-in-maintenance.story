# After the loss, nothing probes the silent guest, because its host is in maintenance.
seed 2, members 2, workers 2, guest-node
25s move w1 vm
60s maintenance w1 for 300s
80s power-loss n2 for 80s
140s power-loss n1 for 300s
140s isolate w2 for 50s
180s confirm-accepting-loss n1
reaches "vm on w1: probe found the resource running"
reaches "web on *: start refused by the safety gate"
reaches "`maintenance` of w1 is `false`"
