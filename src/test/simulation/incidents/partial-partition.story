# Two members reach each other only through the third. (Alfatafta and others, OSDI 2020)
seed 1, members 3, workers 0, promotable
60s separate n1 n2 for 100s
200s separate n2 n3 for 100s
reaches "is fenced"
reaches "the majority is unreachable: the rules decide what * does without quorum"
reaches "story: 200s separate"
