# PostgreSQL with PAF and synchronous replication.
. "$LAB/database/postgresql.sh"
set_up+=('Make replication synchronous')
lossless+=' kill off'
