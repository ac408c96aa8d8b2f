# n2 has missed the addition of m1, and does not vote for it: the cluster waits for n1.
seed 1, members 2, workers 0, witness, spare-machines
60s power-loss n2 for 100s
80s change-nodes m1 add
140s shut-down n1
reaches "was added to the cluster"
reaches "story: 140s shut-down"
reaches "the cluster waits"
