# The probe of a new name must not find the service that is still stopping under its old name.
seed 1, members 2, workers 0, slow-agents
40s configure n1 validator+prefer=n1
70s configure n1 validator+prefer=n1+rename
130s configure n1 validator+prefer=n1
reaches "web on n2: stop succeeded"
reaches "web-b on n2: probe requested"
reaches "web-b on *: stop requested"
