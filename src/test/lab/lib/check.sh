# Checks whether the lab can run on this machine: sourced by `run`.
# shellcheck shell=bash

# Prints why the lab cannot run here, or nothing. The stack's own `needs` may add a reason.
reason_to_skip() {
  local stack=$1 command problem
  [ "$(uname -s)" = Linux ] || {
    echo "the lab needs the namespaces of Linux, this is \`$(uname -s)\`"
    return
  }
  [ "$(id -u)" -eq 0 ] || {
    echo "not root"
    return
  }
  for command in /usr/bin/python3 env ip mount nsenter seq setpriv unshare; do
    command -v "$command" >/dev/null || {
      echo "\`$command\` is missing; hint: run $LAB/install"
      return
    }
  done
  problem=$(unshare --mount --net --pid --ipc --uts --fork --mount-proc bash -c '
    mount -t tmpfs try /mnt && mkdir /mnt/upper /mnt/work &&
    mount -t overlay -o lowerdir=/etc,upperdir=/mnt/upper,workdir=/mnt/work try /etc &&
    mount -t sysfs sysfs /sys &&
    ip link add name try type bridge && ip link add name one type veth peer name two' 2>&1) || {
    echo "namespaces, overlays or virtual links are not allowed here: ${problem//$'\n'/; }"
    return
  }
  [ -z "${LAB_WATCHDOG-}" ] || [ -d /sys/class/watchdog ] || {
    echo "this kernel does not support watchdogs: there is no \`/sys/class/watchdog\`"
    return
  }
  [ -n "$stack" ] || return 0
  problem=$("$LAB/stack/$stack/needs")
  if [ -n "$problem" ]; then
    echo "$problem"
  elif [ "${LAB_WORKLOAD:-plain}" = full ]; then
    missing_for_workload
  elif [ -n "${LAB_DATABASE-}" ]; then
    missing_for_database
  fi
}

# Prints what is missing for the database, whatever the stack, or nothing.
missing_for_database() (
  module=''
  . "$LAB/database/$LAB_DATABASE.sh"
  for file in "$program" "/usr/lib/ocf/resource.d/heartbeat/$agent" ${module:+"/usr/lib/python3/dist-packages/$module"}; do
    [ -e "$file" ] || {
      echo "\`$file\` is missing; run $LAB/install"
      return
    }
  done
)

# Prints what is missing for `workload=full`, whatever the stack, or nothing.
missing_for_workload() {
  local agent
  for agent in heartbeat/Dummy heartbeat/nginx pacemaker/Stateful; do
    [ -e "/usr/lib/ocf/resource.d/$agent" ] || {
      echo "\`ocf:${agent/\//:}\` is missing; hint: run $LAB/install"
      return
    }
  done
  command -v nginx >/dev/null || echo "\`nginx\` is missing; hint: run $LAB/install"
}
