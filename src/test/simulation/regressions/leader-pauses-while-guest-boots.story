# The start of a connection timed out during a pause of the leader, although its node had connected.
seed 10307, members 3, workers 1, slow-disks, guest-node, spare-machines
480s on daemon-start kill-daemon subject
484.2s change-nodes p1 add
486.4s restart host
499.5s pause-event-loop leader for 27.9s
