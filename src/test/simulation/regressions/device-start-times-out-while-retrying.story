# The agent's retries outlast the timeout of the device's start. The check of the status took that real failure for a false one.
seed 1, members 2, workers 0, retrying-device
20s lose-power-switch n1 for 215s
20s lose-power-switch n2 for 215s
30s standby n1 for 10s
45s standby n2 for 10s
reaches "start failed (exit 1, the switch does not answer)"
