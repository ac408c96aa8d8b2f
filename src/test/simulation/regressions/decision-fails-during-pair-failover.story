# The first decision after the loss of the active member throws an exception. The survivor must still take over.
seed 1, members 2, workers 0
60s power-loss n2
60.1s decision-throws n1
200s expect-running n1 web
reaches "internal error"
reaches "fencing * done"
