# A policy restarts an unmanaged service. People had moved it to another node.
seed 3880311, members 5, workers 0, no-ordering-rules
49.6s configure leader base+maintenance=true
55.6s move-if-unmanaged n1 web
58.6s configure leader base+maintenance=true+parameters=3
reaches "web is moved here by hand"
reaches "web on *: start refused by the safety gate"
