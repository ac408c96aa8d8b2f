# A daemon that its disk blocks gets a new connection, and must report the fault over it. The pair stayed without a leader.
seed 4401551, members 2, workers 0, anti-colocation, promotable, device-delay, snapshots
64.8s configure leader base+maintenance=true
70s hang-disk host all for 215s
70.8s move-if-unmanaged n2 web
72.8s shut-down n2 for 5.5s
81.6s configure-for-good leader base
91.9s kill-service host web
282.9s device-acts-silently n2 for 32s
292.3s hang-disk n1 all for 215s
293.6s separate n1 n2 for 18.2s
323.9s follow-status leader
reaches "story: 293.6s separate"
reaches "this member gives up its vote, so that * can continue"
