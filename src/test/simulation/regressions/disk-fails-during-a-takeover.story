# The disk of a member failed while it took over. The other one was back, and neither could lead.
seed 8200342, members 2, workers 0, two-links, group, network-check, slow-disks, safe-twice
69.7s isolate n1 for 8.8s
70s read-only-disk host for 215s
87.3s kill-service host web
270s kill-service host web
277.3s standby n2 for 4.9s
282.6s hang-disk n1 all for 21.9s
287.1s restart n2
287.63s configure n2 base
287.7s cut-link n2 0 for 215s
287.8s isolate n2 for 18s
292s hang-disk n1 all for 215s
311.2s configure n2 rename
480.1s power-loss host for 3.3s
480.2s decision-throws host
496.5s separate n1 n2 for 1.738s
reaches "takes over without fencing: * cannot write to /data: Read-only file system"
reaches "takes over without fencing: * cannot write to /data: its disk hangs"
