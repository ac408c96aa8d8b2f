# Functions for the scenarios in which the disk of the node $victim fails.
# shellcheck shell=bash
DATA=/var/lib/drover

leader_node() { stack leader | cut -d' ' -f1; }
follower_node() { node_names | grep -vx "$(leader_node)" | head -n 1; }
status_says() { [[ $(stack show) == *"$1"* ]]; }
require_status() { within 30 status_says "$1" || complain "the status does not say: $1"; }

# while_daemon_is_down SCRIPT: kills the daemon of the victim, and runs the script there before the next one starts.
while_daemon_is_down() {
  # shellcheck disable=SC2016 # the node expands it
  in_node "$victim" bash -ec 'touch /run/lab/hold.disk; pid=$(</run/lab/daemon.pid); kill -9 "$pid"
    while kill -0 "$pid" 2>/dev/null; do sleep 0.02; done
    '"$1"'
    rm /run/lab/hold.disk'
}

# change_every_node TEST SCRIPT: runs the script as above on each node on which the test fails, and waits for the cluster.
change_every_node() {
  for victim in $(node_names); do
    ! in_node "$victim" bash -c "$1" || continue
    while_daemon_is_down "$2"
    within 120 stack formed && within 120 stack ready || complain "the daemon of \`$victim\` does not return"
  done
}

# Makes the daemons of all nodes preload lib/hang-sync.c.
preload_hang_sync() {
  [ -e "$LAB_RUN/hang-sync.so" ] || gcc -shared -fPIC -o "$LAB_RUN/hang-sync.so" "$LAB/lib/hang-sync.c"
  for victim in $(node_names); do
    in_node "$victim" bash -c '[ -e /var/lib/hang-sync.so ] || cat >/var/lib/hang-sync.so' <"$LAB_RUN/hang-sync.so"
  done
  change_every_node 'grep -qs hang-sync.so /proc/[0-9]*/maps' 'echo export LD_PRELOAD=/var/lib/hang-sync.so >/run/lab/daemon.env'
}

# Moves the data directory of each node to a small file system in memory.
use_small_disks() {
  change_every_node "mountpoint -q $DATA" \
    "cp -a $DATA $DATA.copy; mount -t tmpfs -o size=24m,mode=700 tmpfs $DATA; cp -a $DATA.copy/. $DATA"
}

# The next run must not begin while a member is still without its vote.
await_recovery() { within 120 has_all_votes || complain "\`$victim\` does not regain its vote"; }
has_all_votes() {
  local status
  status=$(stack show) && stack ready && [[ $status != *"cannot write"* ]]
}

kill_service() { in_node "$active" kill -9 "$active_pid"; }
