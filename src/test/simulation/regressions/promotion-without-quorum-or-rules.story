# A policy lets members promote without quorum. Two of them did.
seed 3880136, members 4, workers 2, promotable, snapshots, slow-disks, no-ordering-rules
77.3s configure-for-good leader base
271s set-transient-attribute leader n4
274.2s hang-disk n3 all for 32.9s
287.3s crash-loop n4 for 215s
288.1s shut-down n2 for 22.8s
reaches "db on *: promote refused by the safety gate"
