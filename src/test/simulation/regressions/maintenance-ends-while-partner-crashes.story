# One of a pair keeps crashing during a maintenance. The other did not fence it after the maintenance had ended.
seed 1, members 2, workers 0
30s configure-for-good n1 maintenance-mode=true
40s crash-loop n1 for 215s
70s configure-for-good n2 base
reaches "the rules do not fence it"
reaches "n1: is fenced"
