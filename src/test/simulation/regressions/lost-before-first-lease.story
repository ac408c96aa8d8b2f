# A node with a watchdog is lost right after it has joined. The cluster rightly waits for an operator.
seed 50427, members 3, workers 0, promotable, watchdogs
60s on "not armed until a leader" isolate subject for 215s
60.1s wipe-disk n3
270s on assignment fade-link subject used for 215s
reaches "not armed until a leader"
reaches "isolate subject" within 0.1s
reaches "fencing requested"
