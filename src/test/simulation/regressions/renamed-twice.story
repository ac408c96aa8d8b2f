# The simulated agents did not recognize a resource after its second rename.
seed 1, members 2, workers 0
60s configure-for-good leader base+rename+rename
reaches "web-b-b on *: start succeeded"
