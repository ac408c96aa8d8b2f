# Redis, whose replication is asynchronous.
product=redis agent=redis
program=/usr/bin/redis-server pid_file=/run/redis/redis-server.pid
set_up=('Set up replication')
