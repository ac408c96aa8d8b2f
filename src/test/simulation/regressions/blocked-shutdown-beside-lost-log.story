# A stop fails while the only member with a log shuts down. Nobody led, so nobody could fence it.
seed 483164, members 2, workers 0, anti-colocation
60s on assignment agent-hangs subject stop for 6.1s
74.5s shut-down leader for 215s
80.4s wipe-disk n2
