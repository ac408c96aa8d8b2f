# The removal of a node disregarded the claim of a former name.
seed 1, members 4, workers 0, spare-machines
60s configure n2 is-managed=false
66s move-if-unmanaged n1 web
68s shut-down n1
75s configure n2 is-managed=false+rename
80s change-nodes n1 remove
95s configure-for-good n2 rename
reaches "nodes-change exits with 1: * is unreachable, and may still run services"
reaches "web-b on *: start refused by the safety gate"
reaches "was removed from the cluster"
