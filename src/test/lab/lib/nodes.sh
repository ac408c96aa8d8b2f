# Functions for scripts that control nodes: sourced after `settings.sh`, inside the lab.
# shellcheck shell=bash

power() { "$LAB/bin/power" "$@"; }
link() { "$LAB/bin/link" "$@"; }
has_power() { [ "$(power status "$1")" = on ]; }

# in_node NODE COMMAND…: runs it inside that node; fails if the node is off.
in_node() {
  local pid
  pid=$(<"$LAB_RUN/nodes/$1/pid")
  nsenter -t "$pid" --mount --uts --ipc --net --pid -- "${@:2}"
}

in_client() { nsenter -t "$(<"$LAB_RUN/client")" --net -- "$@"; }
in_other_network() { [ "$(readlink "/proc/$1/ns/net")" != "$(readlink /proc/self/ns/net)" ]; }

# is_healthy NODE HOST PORT: succeeds if the node gets the status 200 for `/health` there.
is_healthy() {
  # shellcheck disable=SC2016 # the node expands it
  in_node "$1" bash -c 'exec 3<>"/dev/tcp/$0" && printf "GET /health HTTP/1.0\r\n\r\n" >&3 &&
    read -r -t 5 _ status _ <&3 && [ "$status" = 200 ]' "$2/$3"
}

# within SECONDS COMMAND…: repeats it until it succeeds; fails after that time.
within() {
  local end=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 0.1
  done
}

# Turns all machines on at the same time; fails if one does not start.
all_on() {
  local machine switching=()
  for machine in $(machine_names); do
    power on "$machine" &
    switching+=($!)
  done
  for machine in "${switching[@]}"; do wait "$machine"; done
}

all_off() { for machine in $(machine_names); do power off "$machine"; done; }

# stack PROGRAM ARGUMENT…: runs a program of the current stack.
stack() { "$LAB/stack/$LAB_STACK/$1" "${@:2}"; }
stack_has() { [ -e "$LAB/stack/$LAB_STACK/$1" ]; }

# Starts the stack in a node after `stack stop`, as at boot.
start_stack() (
  name_node "$1"
  # shellcheck disable=SC2016 # the node expands it
  in_node "$1" setsid -f bash -c 'exec "/run/lab/tools/stack/$LAB_STACK/start" >>/var/log/stack.log 2>&1 </dev/null'
)

# Turns all nodes on, and starts the stack, if there is one, with its resources.
bring_up() {
  [ -z "$LAB_STACK" ] || stack prepare
  all_on
  ! stack_has configure || stack configure
}

# Disconnects all machines from each other until `link join`. The client still reaches all of them.
part_all() {
  local all
  all=$(machine_names | paste -sd,)
  link part "$all" "$all"
}

# fenced_since TIME: prints the machines that were turned off since then by a node, or by their own watchdog.
fenced_since() {
  awk -v since="$1" '$1 >= since && $3 != "lab" && $4 == "off" && $6 == "ok" { print $5 }' "$LAB_RUN/power" |
    sort -u | paste -sd' '
}

# Creates the cluster again with empty disks and the program with which the nodes started first.
bring_up_anew() {
  all_off
  rm -rf "$UPGRADED" "$LAB_RUN"/nodes/*/disk
  bring_up
}

# Prints a node that is on.
a_node() {
  local node
  for node in $(node_names); do
    ! has_power "$node" || {
      echo "$node"
      return
    }
  done
  return 1
}

# Prints `NODE PID` of the service that answered last, if that was in the last half second.
active() {
  tail -n 60 "$ANSWERS" | awk -v since="$(($(now) - 500000000))" '
    NF == 4 && $1 >= since { last = $3 " " $4 }
    END { if (last == "") exit 1; print last }'
}
