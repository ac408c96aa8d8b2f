# The steps of a PostgreSQL pair whose nodes rejoin by themselves. Sourced by lib/database-steps. No step helps the cluster by a
# command. A node that is fenced stays off until its step turns it on.
# shellcheck shell=bash
REPAIRS=/var/lib/postgresql/15/main.rejoin
FENCE_AGENT=/usr/sbin/fence_lab

standby() { node_names | grep -vx "$primary"; }
is_writable() { [ "$(awk -v node="$1" '$3 == node { role = $4 } END { print role }' "$LAB_RUN/roles")" = writable ]; }
was_fenced() { [[ " $(fenced_since "$since") " = *" $1 "* ]]; }
status_has() { sleep 1 && stack show >"$LAB_RUN/status" && cat "$LAB_RUN/status" >>"$LAB_RUN/statuses" && grep -q "$1" "$LAB_RUN/status"; }
await_status() { try "status does not show \`$1\`" within 60 status_has "$1"; }

turn_on() {
  try "$1 did not boot" power on "$1" && within 30 in_node "$1" test -e /run/lab/booted && boot "$1" && start_stack "$1"
}

lose_primary() {
  local successor
  former=$primary successor=$(standby)
  power off "$former" && try "$successor was not promoted" within 60 is_writable "$successor" && primary=$successor
}

is_fenced_or_back() { was_fenced "$1" || stack formed; }

# Turns the node on at once. If the other one fences it during its boot, it starts again, as with `fencing-action: reboot`.
reboot() {
  power off "$1" && { turn_on "$1" || problems=(); }
  within 15 was_fenced "$1" || within 90 is_fenced_or_back "$1" || true
  has_power "$1" || turn_on "$1"
}

step_off-and-return() {
  lose_primary && await_status 'db-waiting-commits.*fail' && turn_on "$former" && settle "$primary"
}

step_off-standby() {
  local node
  node=$(standby)
  power off "$node" && try "$node was not fenced" within 60 was_fenced "$node" && turn_on "$node" && settle "$primary"
}

step_reboot() { reboot "$primary" && settle any; }
step_reboot-standby() { reboot "$(standby)" && settle "$primary"; }

# The marker exists while pg_rewind changes the data, which lasts long enough to suspend it.
step_off-in-rewind() {
  lose_primary && turn_on "$former" || return
  # shellcheck disable=SC2016 # the node expands it
  try "no rewind was interrupted" in_node "$former" timeout 180 bash -c \
    'until [ -L "$0" ] && pkill -STOP -x pg_rewind; do sleep 0.02; done; [ -L "$0" ]' "$REPAIRS/unfinished" || return
  since_rewind=$(now)
  power off "$former" && try "$former was not fenced" within 60 was_fenced_again && turn_on "$former" && settle "$primary" &&
    try "the damaged data was not kept" in_node "$former" sh -c "ls -d $REPAIRS/*/data"
}
was_fenced_again() { [ -n "$(fenced_since "$since_rewind")" ]; }

step_cold-start() {
  local before=$primary
  step_cold-restart && try "$before had the newest data, and was not promoted" test "$primary" = "$before"
}

is_switchover_refused() {
  local demotions
  demotions=$(grep -c ' db demote ' "$LAB_RUN/shared/calls")
  ! stack switchover db-clone "$1" && [ "$(grep -c ' db demote ' "$LAB_RUN/shared/calls")" = "$demotions" ] && is_writable "$primary"
}

# The standby stops streaming, so that no switchover is possible. Then the primary loses power, and the database has to wait for it.
step_stalled-standby() {
  local node
  node=$(standby)
  in_node "$node" nft 'add table ip stall; add chain ip stall out { type filter hook output priority 0; };
    add rule ip stall out ip daddr '"$VIP"' tcp dport 5432 drop'
  await_status 'db-streaming.*fail' || return
  try "the switchover to $node was not refused" is_switchover_refused "$node" || return
  # A synchronous standby can take over until max_silence has passed.
  try "status does not say that a failover would not work" within 90 status_has 'cannot fail over' || true
  power off "$primary" && try "$primary was not fenced" within 60 was_fenced "$primary" || return
  sleep 10
  ! is_writable "$node" || problems+=("$node had stopped streaming, and was promoted")
  status_has . && in_node "$node" nft delete table ip stall && turn_on "$primary" && settle "$primary"
}

has_failed_to_fence() { (($(in_node "$1" /var/lib/drover/agents/bin/crm_node --last-failed-fencing) * 1000000000 > since)); }

# The standby is cut off while nothing can be fenced, and the primary continues. Then that loses power, and the database has to wait for it.
step_unfenced-standby() {
  local node
  node=$(standby)
  power jam && link part "$primary" "$node" && try "$node has not tried to fence" within 90 has_failed_to_fence "$node" || return
  power off "$primary" && link join && power free && try "$primary was not fenced" within 90 was_fenced "$primary" || return
  expect_wait_for_primary "$node"
}

# The primary's node cannot fence, so the standby's node wins a split although the primary has continued.
step_unfenceable-standby() {
  local node
  node=$(standby)
  export LAB_SEPARATED=$primary
  in_node "$primary" mount --bind /bin/false "$FENCE_AGENT" && await_finding "could not fence $node" &&
    link part "$primary" "$node" && try "$primary was not fenced" within 90 was_fenced "$primary" && link join &&
    expect_wait_for_primary "$node"
}

# expect_wait_for_primary STANDBY
expect_wait_for_primary() {
  await_status 'may have continued' || true
  ! is_writable "$1" || problems+=("$1 had been cut off, and was promoted")
  turn_on "$primary" && settle "$primary"
}
