# A guest was fenced on its new host, because the daemon of the former one died during the stop after the migration.
seed 114, members 3, workers 1, guest-node, live-migration, promotable
25s move n1 vm
60s move n2 vm
60s on "vm on n1: stop requested" kill-daemon n1
reaches "vm on n2: migrate_from succeeded"
reaches "n1: the daemon ends" within 1s
