# A fencing waits behind another one for a device that hangs, and its node returns. It was fenced when the device was free.
seed 5356, members 7, workers 1
270s on election isolate n4 for 24s
278.8s device-hangs n3 for 22.9s
280.7s drop-sent leader 0 for 3.9s
reaches "fencing requested"
reaches "fencing failed here (the leader no longer requests it)"
reaches "fencing failed here"
