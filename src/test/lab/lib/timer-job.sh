# A pair with a persistent timer, whose job writes to a shared log: sourced by `pair-timer` and `pair-timer-upgrade`, after
# `enabled-units.sh`. The lab sets the time of each run itself, so no step depends on the speed of the machine.
# shellcheck shell=bash
JOB_FILES=$LAB_RUN/shared/job

# The job writes lines `NODE SLOT begin|work|end`, and works until its slot is released.
install_job() {
  # The first time keeps the timer waiting. After its last time, it would ignore a new one.
  install_unit "$1" nightly.timer '[Timer]' OnCalendar=2199-01-01 'OnCalendar=2198-01-01 00:00:00 UTC' AccuracySec=1ms \
    Persistent=true Unit=report.service
  install_unit "$1" report.service '[Service]' Type=oneshot "ExecStart=/bin/sh /run/lab/shared/job/run $1"
  install_unit "$1" systemd-journald.service '[Service]' Type=notify ExecStart=/lib/systemd/systemd-journald StandardOutput=null
}

write_job() {
  mkdir -p "$JOB_FILES"
  : >"$JOB_FILES/log"
  echo 0 >"$JOB_FILES/slot"
  cat >"$JOB_FILES/run" <<'SCRIPT'
cd /run/lab/shared/job
slot=$(cat slot)
echo "$1 $slot begin" >>log
until [ -e "released-$slot" ]; do
  echo "$1 $slot work" >>log
  sleep 0.1
done
echo "$1 $slot end" >>log
[ ! -e "fails-$slot" ]
SCRIPT
}

write_timer_cluster() {
  cat >"$LAB_RUN/shared/cluster.yaml" <<YAML
nodes: [pcmk1, pcmk2]
defaults: {resource: {resource-stickiness: 100}}
resources:
  - {primitive: nightly, agent: "systemd:nightly.timer", operations: {monitor: 1s, stop: {timeout: 40s}}, options: {failure-timeout: 1h}}
  - {primitive: fence-pcmk1, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: pcmk1, ip: 192.0.2.201}}
  - {primitive: fence-pcmk2, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: pcmk2, ip: 192.0.2.202}}
constraints:
  - {locate: nightly, on: pcmk1, score: 10}
YAML
}

# start_timer_pair [COMMAND…]: creates the cluster. The command runs for each node before its first boot.
start_timer_pair() {
  local node
  stack prepare
  write_job
  for node in $(node_names); do
    install_job "$node"
    (($# == 0)) || "$@" "$node"
  done
  write_timer_cluster
  all_on
  within "$TIMEOUT" pair status
  # The lab's fence agent lacks the parameters of the real one.
  within "$TIMEOUT" pair config apply --force "$LAB_RUN/shared/cluster.yaml"
  active=pcmk1 backup=pcmk2 slot=0
  within "$TIMEOUT" has_timer "$active"
}

has_timer() { has_state "$1" nightly.timer active; }
has_no_timer() { has_state "$1" nightly.timer inactive; }
timer_invocation() { in_node "$active" systemctl show --value -p InvocationID nightly.timer; }
has_logged() { grep -qx "$*" "$JOB_FILES/log"; }
release() { touch "$JOB_FILES/released-$1"; }

# Gives the timer of each node the same next time, in two seconds.
schedule_slot() {
  local node time
  echo $((++slot)) >"$JOB_FILES/slot"
  time=$(date --utc --date='2 seconds' '+%F %T UTC')
  for node in $(node_names); do
    in_node "$node" sed -i "s/^OnCalendar=.* UTC/OnCalendar=$time/" /etc/systemd/system/nightly.timer &&
      in_node "$node" systemctl daemon-reload || return
  done
}
begin_run() { schedule_slot && within 20 has_logged "$active" "$slot" begin; }
# finish_run NODE SLOT
finish_run() { release "$2" && within 20 has_logged "$1" "$2" end; }

# The judge reads only the log: no slot begins twice, and no run writes after a later one has begun.
never_ran_twice() {
  awk '
    $3 == "begin" && begun[$2]++ { print "slot " $2 " was repeated on " $1; exit 1 }
    $3 == "begin" { current = $1 " " $2 }
    $1 " " $2 != current { print "the runs `" $1 " " $2 "` and `" current "` overlap"; exit 1 }' "$JOB_FILES/log"
}

# Leaves a timer that has just started the time for a run that it should not make.
take_over() {
  swap_roles
  within "$TIMEOUT" has_timer "$active" && sleep 2 && never_ran_twice
}
