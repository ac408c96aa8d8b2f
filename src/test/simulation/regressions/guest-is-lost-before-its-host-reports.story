# The guest reports and is lost, before its host has reported or is fenced.
seed 4, members 2, workers 2, guest-node
20s configure-for-good n1 base+enable-startup-probes=false+prefer=n2
30s move w1 vm
80s power-loss n2 for 80s
120s move w2 web
140s power-loss n1 for 300s
140s separate n2 w1 for 70s
175s device-fails n2 for 70s
180s confirm-accepting-loss n1
200s separate n2 w2 for 120s
reaches "web on w2: counts as active again"
reaches "story: 200s separate"
reaches "vm on w1: probe found the resource running"
