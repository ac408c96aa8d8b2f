# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# The guest's machine was stopped under its service when it had to return to the host that it had just left.
seed 5901241, members 3, workers 2, two-links, anti-colocation, device-delay, fencing-off, power-check, slow-disks, remote-node, guest-node, live-migration, spare-machines
60s on daemon-start cleanup subject web
60s on fencing standby leader for 1.3s
60.1s wipe-disk n1
60.4s on voter-change power-loss subject for 4.3s
60.6s on voter-change power-loss subject for 215s
62.1s move n3 vm
62.6s standby hypervisor for 24.9s
65.9s on operation cleanup n3 vm
71.8s confirm-off leader
72.1s confirm-off n1
