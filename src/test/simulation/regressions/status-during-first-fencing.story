# The device hangs. The status advises a confirmation only after the first attempt has failed.
seed 3708521, members 2, workers 0, two-links, group, promotable, device-delay, priority-delay, snapshots
60s on fault device-hangs leader for 215s
67.7s power-loss n1 for 215s
113.1s follow-status leader
reaches "the cluster waits"
reaches "fencing * failed"
reaches "confirms that * is down"
