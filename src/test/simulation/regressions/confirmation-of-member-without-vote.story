# A member without a vote was confirmed to be off while there was no leader. The command succeeded, but recorded nothing.
seed 402579, members 3, workers 0
270s on voter-change power-loss subject for 215s
270s on voter-change kill-daemon leader
270.1s wipe-disk host
276.1s confirm-off host
reaches "is being added to the members"
reaches "story: 270s on voter-change power-loss"
reaches "confirms that * is down"
