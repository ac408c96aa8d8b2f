# MariaDB with semi-synchronous replication.
product=mariadb agent=mariadb module=pymysql
program=/usr/sbin/mariadbd pid_file=/run/mysqld/mysqld.pid
set_up=('Set up replication') rebuild='Rebuild a former primary'
# the agent scores only the server that it has elected
before_switchover() { stack attribute "$1" master-db 1; }
