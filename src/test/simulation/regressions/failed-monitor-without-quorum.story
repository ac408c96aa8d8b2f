# The cancellation of a failed monitor was planned again without end while its instance could not stop.
seed 11431, members 4, workers 1, two-links, promotable, device-delay, guest-node, spare-machines
50.899s on voter-change isolate subject for 5.8s
50.9s change-nodes leader remove
51.5s change-nodes p1 add
60.1s power-loss n4 for 4.4s
61.1s on fencing device-hangs leader for 26.4s
69.1s cleanup n1 vm
80.5s isolate leader for 3.6s
262.499s on fault pause-daemon subject for 11s
262.5s change-nodes leader remove
270s on operation isolate subject for 13.9s
270.1s kill-service host db
reaches "db on *: monitor failed"
reaches "the majority is unreachable"
