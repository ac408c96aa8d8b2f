# A probe after maintenance replaced the stop after a migration, and the guest was restarted for ever.
seed 1, members 3, workers 1, guest-node, live-migration
30s move n1 vm
40s move n2 vm
60s maintenance n1 for 5s
reaches "vm on n2: migrate_from succeeded"
reaches "vm on n1: stop succeeded"
reaches "vm on n1: probe requested"
