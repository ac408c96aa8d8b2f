# After a pause of the leader, its start overtook the report that the node was stopping the base without quorum.
seed 5901582, members 4, workers 1, group, promotable, slow-disks, guest-node, spare-machines
25s configure-for-good n1 base+failure-timeout=60s+stop-on-fail=block+enable-startup-probes=false+multiple-active=stop_unexpected
54.999s on voter-change pause-daemon leader for 13.1s
55s change-nodes leader remove
reaches "story: 54.999s on voter-change pause-daemon"
reaches "the majority is unreachable"
reaches "agent: stop disk"
