# Guards no fix: the steps missed the situation below with this seed and the next four.
# A leader continued its plan after a pause, and started a service whose base the node had stopped without quorum.
seed 5901580, members 4, workers 1, group, promotable, slow-disks, guest-node, spare-machines
25s configure-for-good n1 base+failure-timeout=60s+stop-on-fail=block+enable-startup-probes=false+multiple-active=stop_unexpected
54.999s on voter-change pause-daemon leader for 24.4s
55s change-nodes leader remove
58.999s on voter-change kill-daemon subject
59s on fencing configure leader base+failure-timeout=60s+stop-on-fail=block+enable-startup-probes=false+multiple-active=stop_unexpected+remove
59s change-nodes n1 remove
60s on assignment move subject web
60s agent-fails n2 demote for 20.6s
60s agent-fails n4 demote for 22.3s
60s agent-fails w1 demote for 3.3s
60.1s standby primary for 6.1s
