# A member is cut off from one that has continued with a log that is damaged now. Its status advised a confirmation that it rejects.
seed 7700005, members 2, workers 0
270s power-loss n2 for 20.3s
285s damage-snapshot n1
480s separate n1 n2
reaches "has continued without this member, and its log is damaged"
reaches "n2 leads"
