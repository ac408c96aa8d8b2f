# The only switch of a pair without `reach` fails. The backup's fence agent was still repeating its first command when the
# switch returned, and turned the active machine off.
seed 3, members 2, workers 0, validator, priority-delay, power-check, retrying-device
25s protect n2 web
60s switch-outage n1 for 21s
reaches "fence *: it does not answer"
reaches "is reachable"
reaches "leads"
