# An accepted loss of changes undoes a rename, while a worker node runs the service under its new name.
seed 4506372, members 2, workers 1, promotable, slow-agents, snapshots, power-check, slow-disks, ordered-clones
60s on operation isolate leader for 4.6s
60.1s move n1 web
67.3s standby n2 for 1.5s
79.7s restart n1
270s on election decision-throws subject
270s on fencing maintenance n1 for 27.9s
270s agent-fails n1 promote for 15.2s
270.1s standby primary for 12.2s
271.1s standby leader for 2.2s
272s drop-sent w1 0 for 4.6s
284.8s maintenance n2 for 20.6s
285.8s standby leader for 18.6s
285.9s separate leader n2 for 23.1s
294.1s configure leader base+ban-undiscovered=w1
322.2s follow-status leader
480s power-loss n2 for 25.9s
487.6s on operation configure leader base+rename
492.8s configure leader base
509.7s set-attribute n1
510.7s power-loss n1
