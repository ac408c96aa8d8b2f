# Guards no fix: the steps missed the situation below with this seed and the next four.
# After a pause, the leader repeated a start whose base the node had stopped without quorum.
seed 5901580, members 4, workers 1, group, promotable, slow-disks, guest-node, spare-machines
25s configure-for-good n1 base+failure-timeout=60s+stop-on-fail=block+enable-startup-probes=false+multiple-active=stop_unexpected
54.999s on voter-change pause-daemon leader for 14.2s
55s change-nodes leader remove
58.999s on voter-change kill-daemon subject
