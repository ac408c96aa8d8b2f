# An attribute change was acknowledged before it was committed.
seed 1002, members 1, workers 1
271.7s set-transient-attribute n1 w1
reaches "attribute * of w1 is `yes`"
