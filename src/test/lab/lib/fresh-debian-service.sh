# Tests Drover's service under systemd, after the page was followed: sourced by `fresh-debian`.
# shellcheck shell=bash

runs_on() { in_node "$1" systemctl --quiet is-active validator; }
only_on() { runs_on "$1" && ! runs_on "$2"; }
changed_pid() { [ "$(main_pid "$1" drover)" -ne "$2" ] && in_node "$1" systemctl --quiet is-active drover; }
both_online() { drover_on "$1" status | grep -q "Online: .*${LAB_NODE_PREFIX}1.*${LAB_NODE_PREFIX}2"; }
worker_pid() { in_node "$active" pgrep -x sleep; }
listens() { in_node "$1" ss -Hltn 'sport = :7800' | grep -q 7800; }
score() { in_node "$1" cat "/proc/$2/oom_score_adj"; }

# keeps_services COMMAND…: fails if the command fences a node, or if a service on $active restarts or ends meanwhile.
keeps_services() {
  local since validator worker
  since=$(now) validator=$(main_pid "$active" validator) worker=$(worker_pid || true)
  "$@" || return
  within 60 both_online "$backup" || { echo "a node is missing" && return 1; }
  is "$(fenced "$since")" '' && is "$(main_pid "$active" validator)" "$validator" &&
    is "$(worker_pid || true)" "$worker"
}
# fenced TIME: prints the nodes that were turned off since then.
fenced() { awk -v since="$1" '$1 >= since && $4 == "off" { print $5 }' "$LAB_RUN/power"; }

# Gives the daemon another score than its services, because lab machines may not have the right to lower it as the unit does.
change_score() {
  in_node "$active" sh -c 'mkdir /etc/systemd/system/drover.service.d &&
    printf "[Service]\nOOMScoreAdjust=300\n" >/etc/systemd/system/drover.service.d/score.conf && systemctl daemon-reload' &&
    keeps_services restarts && is "$(score "$active" "$(main_pid "$active" drover)")" 300
}
starts_after_ready() {
  in_node "$backup" systemctl restart drover && listens "$backup"
}
restarts() { in_node "$active" systemctl restart drover; }
hangs() {
  local pid
  pid=$(main_pid "$active" drover)
  in_node "$active" kill -STOP "$pid"
  within 60 changed_pid "$active" "$pid" || { echo "systemd does not replace the daemon" && return 1; }
}
upgrades() {
  make_later_package
  cp "$LATER_PACKAGE" "$LAB_RUN/shared/later.deb"
  in_node "$active" apt-get install --yes /run/lab/shared/later.deb
}
# moves COMMAND…: fails unless it moves the validator from $active to $backup without fencing.
moves() {
  local since
  since=$(now)
  "$@" || return
  within 60 only_on "$backup" "$active" || { echo "the validator does not run on $backup" && return 1; }
  is "$(fenced "$since")" ''
}
reboots() {
  # ends with the machine
  in_node "$1" systemctl reboot || true
}

active=${LAB_NODE_PREFIX}1 backup=${LAB_NODE_PREFIX}2
runs_on "$active" || { active=${LAB_NODE_PREFIX}2 backup=${LAB_NODE_PREFIX}1; }
# a service that the daemon starts by itself, beside the validator
check "a shell service can be added" drover_on "$active" resource create worker ocf:heartbeat:anything \
  binfile=/usr/bin/sleep cmdline_options=infinity --disabled
check "it gets a place beside the validator" drover_on "$active" constraint colocation add worker with validator
check "a changed unit leaves all services running" change_score
check "the shell service starts" drover_on "$active" resource enable worker --wait
check "it does not inherit the daemon's memory score" is "$(score "$active" "$(worker_pid)")" 0
check "systemd waits until the daemon is ready" starts_after_ready
check "a restart leaves all services running" keeps_services restarts
check "a hanging daemon is replaced, and its services continue" keeps_services hangs
check "an upgrade leaves all services running" keeps_services upgrades
check "\`systemctl stop\` moves the services first" moves in_node "$active" systemctl stop drover
in_node "$active" systemctl start drover
check "the node joins again" within 60 both_online "$backup"
read -r active backup <<<"$backup $active"
check "a reboot moves the services first" moves reboots "$active"
check "the node joins again after its reboot" within 130 both_online "$backup"
