# The late result does not replace the probe after a maintenance, although a cleanup has erased the history.
seed 1, members 3, workers 0, device-delay
30s configure n1 prefer=n2
60s isolate n2 for 22s
60.5s cleanup n1 web
61s configure-for-good n1 prefer=n2+is-managed=false
78s move-if-unmanaged n2 web
80s configure n1 prefer=n3
reaches "cleanup of web"
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web is moved here by hand"
reaches "rejoined the cluster (daemon kept running)"
reaches "web on *: probe found the resource running"
