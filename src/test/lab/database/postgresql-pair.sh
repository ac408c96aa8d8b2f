# PostgreSQL on a pair, with asynchronous replication. A former primary rejoins by itself. Only for the stack `drover`.
# nodes: 2
. "$LAB/database/postgresql.sh"
. "$LAB/lib/rejoin-steps.sh"
. "$LAB/lib/mistake-steps.sh"
page=$LAB/../../../docs/postgresql.md example=postgresql-pair wrapper=drover/pgsql-rejoin rebuild=''
steps=(start switchover kill off return off-standby reboot reboot-standby off-in-rewind cold-start stalled-standby)
steps+=(unfenced-standby stray-promotion invalid-setting similar-name cleanup unfenceable-standby restart stray-in-maintenance ready)
lossless='start switchover kill return off-standby reboot-standby cold-start stalled-standby'
lossless+=' unfenced-standby stray-promotion invalid-setting similar-name cleanup unfenceable-standby restart stray-in-maintenance ready'

replication=asynchronous
edit_configuration() { sed -i "s/^\( *replication:\).*/\1 $replication/" "$1"; }
