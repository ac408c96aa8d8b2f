# The member rebooted amid the end of the other one's vote. It took itself for the only voter, and the confirmation did nothing.
seed 1, members 2, workers 0, slow-disks, spare-machines
60s device-fails n1 for 40s
60s on voter-change isolate subject for 2s
60s change-nodes n1 readdress
70s power-loss n2 for 10s
75s damage-snapshot n1
76s power-loss n1 for 10s
reaches "story: 60s on voter-change isolate"
reaches "story: 70s power-loss"
reaches "the cluster waits"
reaches "accepts the loss"
