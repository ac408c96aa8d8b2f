# Two members reach each other only through the third. (Alfatafta and others, OSDI 2020)
seed 1, members 3, workers 0, promotable
60s separate n1 n2 for 100s
200s separate n2 n3 for 100s
