# The group that the worker node has started is probed, and so stopped in order, although startup probes are disabled.
seed 1, members 2, workers 1, validator
20s configure n1 enable-startup-probes=false
30s move n2 web
60s shut-down n1 for 44s
93s set-attribute n2
94s damage-snapshot n2
reaches "accepts the loss"
reaches "spare on w1: probe found the resource running"
