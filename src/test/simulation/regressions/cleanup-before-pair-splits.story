# A cleanup erases the history from which the priority fencing delay is computed.
seed 1, members 2, workers 0, priority-delay
30s protect host web
60s cleanup leader web
60s on "cleanup of web" separate n1 n2 for 40s
reaches "cleanup of"
reaches "fence n*: it does not answer" within 2s
