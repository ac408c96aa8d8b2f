# The first decision after the loss of one of three members throws an exception.
seed 1, members 3, workers 0
60s power-loss n3
60.1s decision-throws n1
200s expect-running n1 web
reaches "internal error"
reaches "fencing requested"
