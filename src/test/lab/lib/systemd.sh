# Nodes whose process 1 is a real systemd: sourced by the stacks that need one.
# shellcheck shell=bash

# Prints what is missing for a systemd in a node, or nothing.
missing_for_systemd() {
  local file
  for file in /lib/systemd/systemd /usr/bin/dbus-daemon /usr/bin/systemctl /usr/bin/systemd-notify; do
    [ -x "$file" ] || {
      echo "\`$file\` is missing, and the nodes of this stack start systemd; hint: run \`apt-get install systemd dbus\`"
      return
    }
  done
  missing_control_groups
}

missing_control_groups() {
  local problem
  problem=$(unshare --mount --pid --fork --mount-proc bash -c 'mount -t cgroup2 cgroup2 /mnt && [ -w /mnt/cgroup.procs ]' 2>&1) ||
    echo "a node's systemd needs control groups of version 2: ${problem//$'\n'/; }"
}

# Moves process 1 of a node to a control group of its own, as systemd needs it.
enter_control_group() {
  local group=/sys/fs/cgroup/${LAB_RUN##*/}/$NODE
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mkdir -p "$group"
  echo $$ >"$group/cgroup.procs"
  umount /sys/fs/cgroup
}

# become_systemd [FOLDER]: replaces process 1 of a node by systemd in a control group of its own. It starts D-Bus and Drover.
# The units in FOLDER precede those of the lab.
become_systemd() {
  enter_control_group
  # `container` prevents systemd from changing kernel settings, which all nodes share
  exec env -i PATH="$PATH" container=lab SYSTEMD_UNIT_PATH="${1:+$1:}/etc/lab/units:/run/systemd/system" \
    unshare --cgroup sh -c 'mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec /lib/systemd/systemd \
      --system --unit=lab.target --log-target=console --show-status=no'
}

# write_units ETC: writes the units of the lab and of D-Bus to a node's disk.
write_units() {
  mkdir -p "$1/lab"
  cp -r "$LAB/lib/units" "$1/lab/units"
  cp /lib/systemd/system/dbus.socket /lib/systemd/system/dbus.service "$1/lab/units"
}

# change_drover_service ETC LINE…: adds lines to the service of Drover in a node, which has no journal.
change_drover_service() {
  mkdir -p "$1/lab/units/drover.service.d"
  printf '%s\n' '[Service]' StandardError=append:/var/log/drover.log "${@:2}" >"$1/lab/units/drover.service.d/lab.conf"
}
