# The member had logged the end of its vote, but not dropped its log. Status advised a confirmation that was rejected.
seed 1, members 2, workers 0
60s shut-down n1 for 20s
60s on voter-change power-loss n2
reaches "shutdown allowed"
reaches "story: 60s on voter-change power-loss" within 0.1s
reaches "confirms that * is down, and accepts the loss of changes that only it has"
