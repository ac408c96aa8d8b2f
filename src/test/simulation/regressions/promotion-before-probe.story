# The daemon of the primary restarts during a probe. Its history was removed, and a second instance was promoted.
seed 1, members 3, workers 0, promotable
60s on "db on *: probe requested" kill-daemon primary
61s cleanup leader db
reaches "db on *: probe requested"
reaches "the daemon ends" within 0.1s
reaches "joined the cluster"
