# Patroni creates, copies and rewinds the database itself, so its first start is not comparable. It has no agents, attributes
# or fencing devices.
# shellcheck shell=bash
set_up=() rebuild='' steps=(switchover kill off return)
pid_file=/var/lib/postgresql/patroni/postmaster.pid
export LAB_AGENTS=no
