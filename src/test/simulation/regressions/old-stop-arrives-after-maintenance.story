# n2 has stopped web without quorum, and people have started it again. The late result does not replace the probe.
seed 1, members 3, workers 0, device-delay
30s configure n1 prefer=n2
60s isolate n2 for 45s
61s configure-for-good n1 prefer=n2+maintenance-mode=true
90s move-if-unmanaged n2 web
95s configure n1 prefer=n3
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web is moved here by hand"
reaches "rejoined the cluster (daemon kept running)"
reaches "web on *: probe found the resource running"
