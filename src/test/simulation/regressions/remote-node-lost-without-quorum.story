# A member without quorum waited for the fencing of a remote node, and kept its instance running.
seed 72, members 3, workers 2, promotable, remote-node
270s on voter-change isolate leader for 215s
270.1s wipe-disk n1
reaches "the majority is unreachable"
reaches "agent: stop db"
