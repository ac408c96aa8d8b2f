# The other member cannot know what the emptied one has done meanwhile. It continues after the confirmation that `status` advises.
seed 166, members 2, workers 0, two-links, anti-colocation, network-check, snapshots, slow-disks, safe-twice
30s configure-for-good n1 signer
60.1s wipe-disk n2
61.4s separate n1 n2 for 12.6s
reaches "has lost its log, and may have continued alone before"
reaches "the cluster waits: EMPTIED_PARTNER"
reaches "accepts the loss of changes that only it has; n1 continues alone"
