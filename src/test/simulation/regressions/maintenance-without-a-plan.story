# The new leader waits for a worker node, and plans nothing between the beginning and the end of the maintenance.
seed 1, members 3, workers 1
30s configure n1 prefer=n1
60s kill-and-start-slowly w1 for 18s
60s kill-daemon leader
61s configure n3 prefer=n1+maintenance-mode=true
62s move-by-hand n2 web
64s configure n3 prefer=n1
reaches "story: 60s kill-daemon"
reaches "story: 62s move-by-hand"
reaches "story: 64s configure"
reaches "web on *: probe found the resource running"
