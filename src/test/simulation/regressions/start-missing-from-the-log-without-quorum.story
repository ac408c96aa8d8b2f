# n1 starts web for a leader whose log does not arrive, and then loses its quorum. Its own log
# says that web is stopped there, so it left web running.
seed 3706457, members 2, workers 0, witness
50s move n2 web
60s block-replication n1 for 40s
70s move n1 web
90s power-loss n2
90s power-loss q
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "web on *: may be active (this member's log lacks its start)"
reaches "agent: stop web"
