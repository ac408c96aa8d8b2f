# A stop fails while the only member with a log shuts down. Nobody led, so nobody could fence it.
seed 483164, members 2, workers 0, anti-colocation
60s agent-hangs n1 stop for 20s
74.5s shut-down n1 for 215s
80.4s wipe-disk n2
reaches "requests its shutdown"
reaches "has lost its log"
reaches "stop timed out"
