# Guards no fix: the steps missed the situation below with this seed and the next four.
# A lost guest came back, which erased its history, while its machine was being stopped. The next leader took it for connected,
# let it shut down unprobed, and started its service elsewhere.
seed 37033, members 2, workers 1, witness, anti-colocation, promotable, slow-agents, snapshots, slow-disks, guest-node, live-migration, spare-machines
60s on fencing move leader web
60.1s wipe-disk n2
61.1s on daemon-start kill-daemon leader
67.3s power-loss hypervisor for 10.3s
68.8s change-nodes n2 remove
83s shut-down leader for 215s
278.3s move n2 vm
283.4s change-nodes n2 replace
286.9s device-hangs n1 for 17s
310s power-on n1
310s power-on n2
310s power-on w1
480s on daemon-start kill-daemon subject
480.1s kill-and-start-slowly host for 8s
495s change-nodes leader readdress
