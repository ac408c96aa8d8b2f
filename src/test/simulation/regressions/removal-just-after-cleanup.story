# A cleanup has erased the history of a member of a group, which is then removed. The members stopped in the wrong order.
seed 1, members 3, workers 0, group
60s on fault configure leader base+remove-group
60s cleanup leader app
