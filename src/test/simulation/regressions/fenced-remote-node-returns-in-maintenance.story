# The failure that got a remote node fenced does not count again after a maintenance.
seed 1, members 3, workers 1, remote-node, reconnect-interval
60s power-loss w1 for 5s
60s on "w1: is fenced" configure leader maintenance-mode=true
85s configure-for-good leader base
reaches "is fenced"
reaches "changed the configuration" within 1s
reaches "w1: joined"
