# Guards no fix: the steps missed the situation below with this seed and the next four.
# The fencing of a guest waited for a probe on a remote node, whose connection waited for that fencing.
seed 11493, members 2, workers 2, witness, remote-node, guest-node, spare-machines
270s on daemon-start fade-link subject 0 for 215s
270.1s kill-and-start-slowly w1 for 5.1s
485.399s on fault pause-daemon leader for 17.8s
487.3s kill-service n1 vm
