# With no-quorum-policy ignore, n2 boots without a majority. In its state n1 is shut down, but n1 has started web since.
seed 1, members 2, workers 0, witness
30s configure n1 no-quorum-policy=ignore
60s shut-down n1 for 40s
90s power-loss n2 for 100s
180s separate n1 n2 for 100s
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "is not fenced: this node has no quorum"
