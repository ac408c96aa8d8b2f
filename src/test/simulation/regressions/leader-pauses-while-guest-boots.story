# The start of a connection timed out during a pause of the leader, although its node had connected.
seed 1, members 3, workers 1, guest-node
60s kill-service n1 vm
60s on "w1 on *: start requested" pause-event-loop leader for 27.9s
reaches "w1 on *: start requested"
reaches "pause-event-loop" within 0.1s
reaches "w1 on *: start succeeded"
