# An accepted loss of changes removes a resource that runs on a worker node.
seed 4508146, members 2, workers 2, two-links, group, anti-colocation, promotable, slow-agents, slow-disks
66.8s set-transient-attribute n2 w1
107.9s follow-status leader
270s on fencing cleanup leader db
270s agent-fails n1 promote for 13.1s
270s agent-fails n2 promote for 24.4s
270s agent-fails w1 promote for 12.9s
270s agent-fails w2 promote for 12.2s
270.1s kill-daemon n2
270.1s standby primary for 13.3s
270.2s decision-throws n2
270.8s on election kill-daemon subject
281.1s confirm-off n2
282s configure leader base+rename-group
285s on fault configure leader base+rename-group+ban=n1
476s configure leader base+remove-group
480s power-loss n2 for 41.3s
499.6s configure leader base+ungroup
526.4s set-attribute n1
527.4s damage-snapshot n1
