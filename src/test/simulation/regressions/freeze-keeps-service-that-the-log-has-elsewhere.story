# A member without quorum lacks the entries of a move to itself.
seed 1, members 2, workers 0, witness
20s configure-for-good n1 base+no-quorum-policy=freeze
50s move n2 web
60s block-replication n1 for 200s
70s move n1 web
90s power-loss n2 for 100s
90s power-loss q for 100s
150s expect-running n1 web
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web on *: may be active (this member's log lacks its start)"
reaches "web on *: probe found the resource running"
