# A start reached its node before the leader had learned that the node had stopped its base without quorum.
seed 5901582, members 4, workers 1, group, promotable, slow-disks, guest-node, spare-machines
25s configure-for-good n1 base+failure-timeout=60s+stop-on-fail=block+enable-startup-probes=false+multiple-active=stop_unexpected
54.999s on voter-change pause-daemon leader for 24.4s
55s change-nodes leader remove
59s change-nodes n1 remove
60s on assignment move subject web
60s agent-fails n2 demote for 20.6s
60s agent-fails n4 demote for 22.3s
60s agent-fails w1 demote for 3.3s
60.1s standby primary for 6.1s
82.569s pause-event-loop n4 for 0.5s
reaches "story: 54.999s on voter-change pause-daemon"
reaches "the majority is unreachable"
reaches "agent: stop disk"
