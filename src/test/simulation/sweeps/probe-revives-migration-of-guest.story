# Guards no fix: with this seed, the steps were not seen to reach the situation below. No other seed was tried.
# A probe after maintenance replaced the stop after a migration, and the guest was restarted for ever.
seed 115, members 3, workers 1, two-links, group, guest-node, live-migration
60s on election drop-received leader 0 for 4.2s
60s on fault kill-daemon subject
60s on election isolate subject for 2.9s
64.1s drop-received leader 0 for 215s
79.4s standby leader for 20.2s
270.1s kill-and-start-slowly host for 10.4s
498.8s maintenance n1 for 5.3s
499.4s shut-down n3
