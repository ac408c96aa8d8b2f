# MariaDB Galera Cluster, whose servers all accept writes.
product=galera agent=galera module=pymysql
program=/usr/sbin/mariadbd pid_file=/run/mysqld/mysqld.pid
set_up=('Set up replication')
steps=(start move kill off return cold-restart) lossless=${steps[*]}
