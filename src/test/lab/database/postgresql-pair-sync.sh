# PostgreSQL on a pair, with strict replication. Only for the stack `drover`.
# nodes: 2
. "$LAB/database/postgresql-pair.sh"
replication=strict
# No write succeeds between `off` and `return`, so one step has both.
steps=(start switchover kill off-and-return off-standby reboot reboot-standby off-in-rewind cold-start stalled-standby)
steps+=(lost-wal stray-promotion ready)
lossless=${steps[*]}
