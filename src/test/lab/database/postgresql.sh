# PostgreSQL with PAF and asynchronous replication.
product=postgresql agent=pgsqlms module=psycopg2
program=/usr/lib/postgresql/15/bin/postgres pid_file=/var/lib/postgresql/15/main/postmaster.pid
set_up=('Set up replication') rebuild='Rebuild a former primary'
lossless='start switchover switchover-noisy return'
# systemd-tmpfiles does this on a real machine
boot() { in_node "$1" install -d -o postgres -g postgres -m 2775 /run/postgresql; }
