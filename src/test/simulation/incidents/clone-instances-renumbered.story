# Histories are erased while a node with an instance is lost. (Pacemaker ffe1f156b1)
seed 1, members 3, workers 0, promotable
60s power-loss n1 for 10s
60s on "n1: fencing requested" cleanup n2 db
75s cleanup n2 db
reaches "cleanup of db"
reaches "n1: fencing succeeded"
reaches "agent: promote db"
