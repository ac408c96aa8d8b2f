# A report weakened the claim of a former name, although no probe followed.
seed 1, members 3, workers 1, remote-node
30s configure n1 prefer=n1
60s configure n1 prefer=n1+maintenance-mode=true
66s move-if-unmanaged w1 web
68s shut-down w1 for 10s
72s configure n1 prefer=n1+maintenance-mode=true+rename+parameters=3
95s shut-down w1 for 215s
100s configure n1 prefer=n1+rename+parameters=3
reaches "web is moved here by hand"
reaches "web-b on w1: probe found the resource running"
reaches "w1: shutdown allowed"
reaches "is fenced"
