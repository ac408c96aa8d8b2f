# A pair fences nobody while everything is in maintenance, so it continues only after a confirmation.
seed 1, members 2, workers 0
50s configure n1 maintenance-mode=true
60s power-loss n2
100s confirm-off n2
110s configure-for-good n1 base
200s expect-running n1 web
reaches "is lost and the rules do not fence it: nothing is started here"
reaches "confirms that * is down"
