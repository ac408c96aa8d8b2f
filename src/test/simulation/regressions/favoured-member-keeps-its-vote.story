# Replication is blocked, and later the pair splits. The backup had taken the vote, and fenced the active member.
seed 3893514, members 2, workers 0, priority-delay
55s protect host web
78.4s block-replication bystander for 215s
288.6s cut-link bystander 0 for 215s
reaches "n2 continues without the vote of n1"
reaches "is lost, and this member cannot continue alone: it has no vote"
