# The steps of a synchronous PostgreSQL pair whose primary continues alone. Sourced after lib/mistake-steps.sh.
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
MAX_REBOOT_WAIT_MS=5000

# The client's log has a line for each write, with its beginning, end, number and result.
has_written_since() { awk -v since="$1" '$1 > since && $4 == "ok" { found = 1 } END { exit !found }' "$LAB_RUN/writes"; }
await_writes() { try "commits still wait" within 40 has_written_since "$(now)"; }

# Prints the most milliseconds between two acknowledgements in this step.
longest_wait() {
  awk -v since="$since" '$2 > since && $4 == "ok" { print $2 }' "$LAB_RUN/writes" | sort -n |
    awk -v last="$since" '{ if ($1 - last > longest) longest = $1 - last; last = $1 } END { printf "%d\n", longest / 1e6 }'
}

shut_down_machine() { try "$1 did not shut down" stack stop "$1" && power off "$1"; }
# return_to_pair NODE
return_to_pair() { turn_on "$1" && settle "$primary" && operate cluster wait --ready 90s; }
says_single_copy() { await_status 'only one copy'; }

step_reboot-standby-cleanly() {
  local node
  node=$(standby)
  shut_down_machine "$node" && await_writes && says_single_copy && return_to_pair "$node" || return
  echo "# the longest wait of a commit was $(longest_wait) ms" >&2
  (($(longest_wait) <= MAX_REBOOT_WAIT_MS)) || problems+=("commits waited for $(longest_wait) ms")
}

step_reboot-primary-cleanly() {
  local former=$primary successor
  successor=$(standby)
  shut_down_machine "$former" && try "$successor was not promoted" within 60 is_writable "$successor" && primary=$successor &&
    await_writes && return_to_pair "$former"
}

step_off-and-continue() { lose_primary && await_writes && says_single_copy && return_to_pair "$former"; }

# lose_standby NODE
lose_standby() { power off "$1" && try "$1 was not fenced" within 60 was_fenced "$1" && await_writes; }

step_off-standby-and-continue() {
  local node
  node=$(standby)
  lose_standby "$node" && says_single_copy && return_to_pair "$node"
}

# has_started NODE: its start in this step is over, with the notification.
has_started() {
  awk -v since="$since" -v node="$1" '$1 > since && $2 == node && $5 == "post-start" && $6 == 0 { found = 1 } END { exit !found }' \
    "$LAB_RUN/shared/calls"
}
has_all_votes() { status_has . && ! grep -q 'no vote' "$LAB_RUN/status"; }
has_sender() { [ -n "$(sql "$primary" "SELECT pid FROM pg_stat_replication WHERE $1")" ]; }

# The primary loses power when its standby has just connected, has just become synchronous, or some seconds after that. Whether the
# standby is promoted depends on the moment.
return_and_lose_primary() {
  local node former=$primary
  node=$(standby)
  lose_standby "$node" && turn_on "$node" && try "$node does not start" within 90 has_started "$node" &&
    try "$node does not stream" within 90 has_sender "$1" || return
  sleep "$2"
  power off "$former"
  if within 20 is_writable "$node"; then primary=$node; fi
  echo "# the primary is now $primary, and was $former" >&2
  return_to_pair "$former"
}
step_reboot-as-standby-connects() { return_and_lose_primary "replay_lsn IS NOT NULL" 0; }
step_reboot-as-waiting-begins() { return_and_lose_primary "sync_state <> 'async'" "$((RANDOM % 3)).$((RANDOM % 10))"; }
step_reboot-after-return() { return_and_lose_primary "sync_state <> 'async'" 5; }

# The standby's node returns, but its server cannot stream. Not even a move and the highest score may promote it.
step_off-while-alone() {
  local node
  node=$(standby)
  lose_standby "$node" || return
  in_node "$primary" nft "add table ip stall; add chain ip stall in { type filter hook input priority 0; };
    add rule ip stall in ip saddr $SERVICE_NET.$(node_number "$node") tcp dport 5432 drop"
  turn_on "$node" && try "$node does not start" within 90 has_started "$node" && try "$node has no vote" within 60 has_all_votes &&
    power off "$primary" && try "$primary was not fenced" within 60 was_fenced "$primary" || return
  try "the score was rejected" drover_in "$node" attribute set "$node" master-db 1000 &&
    try "the move was rejected" drover_in "$node" resource move db-clone "$node" --promoted
  sleep 10
  ! is_writable "$node" || problems+=("$node lacks commits, and was promoted")
  await_status "ineligible-db" && drover_in "$node" resource clear db-clone >/dev/null && return_to_pair "$primary"
}

# Writes 250 MB in one transaction, over a link of 100 Mbit/s.
begin_bulk_load() {
  tc qdisc add dev "$(standby).service" root tbf rate 100mbit burst 256kb latency 50ms
  sql "$primary" "SELECT count(pg_logical_emit_message(true, 'x', repeat('x', 1000000))) FROM generate_series(1, 250)" &>/dev/null &
  try "the standby does not fall behind" within 30 has_sender 'pg_current_wal_lsn() - flush_lsn > 50e6' && sleep 4
}
end_throttling() { tc qdisc del dev "$1.service" root 2>/dev/null || true; }

step_off-in-bulk-load() {
  local node
  node=$(standby)
  begin_bulk_load && lose_primary && end_throttling "$node" && await_writes && return_to_pair "$former"
}

step_off-standby-in-bulk-load() {
  local node
  node=$(standby)
  begin_bulk_load && lose_standby "$node" && end_throttling "$node" && return_to_pair "$node"
}

# signal_replay NODE SIGNAL: a stopped replay keeps a promotion from completing.
# shellcheck disable=SC2016 # the node expands it
signal_replay() { in_node "$1" bash -c 'pkill "-$1" -P "$(head -n 1 "$0")" -f startup' "$pid_file" "$2"; }
await_promotion() { try "the promotion of $1 does not begin" within 90 in_node "$1" test -e "${pid_file%/*}/promote"; }

# The primary loses power, and the standby does while it is promoted.
step_reboot-in-promotion() {
  local node former=$primary
  node=$(standby)
  signal_replay "$node" STOP && power off "$former" && await_promotion "$node" && power off "$node" &&
    turn_on "$former" && turn_on "$node" && settle any && operate cluster wait --ready 90s
}

step_off-former-primary-in-promotion() {
  local node former=$primary
  node=$(standby)
  signal_replay "$node" STOP
  drover_in "$node" resource switchover db-clone "$node" >>"$LAB_RUN/commands.log" 2>&1 &
  await_promotion "$node" && power off "$former" && signal_replay "$node" CONT && primary=$node && await_writes &&
    try "$former was not fenced" within 60 was_fenced "$former" && return_to_pair "$former"
}

# patch NODE
patch() {
  operate node standby "$1" --wait && settle any "$(node_names | grep -vx "$1")" && shut_down_machine "$1" && turn_on "$1" &&
    try "the pair did not form again" within 90 stack formed && operate node unstandby "$1" && settle "$primary" &&
    operate cluster wait --ready 90s
}
step_reboot-for-patches() { patch "$(standby)" && patch "$primary"; }

# The primary is lost after an operator has ended its wait.
step_reboot-after-ended-wait() {
  local node
  node=$(standby)
  operate property set maintenance-mode=true --wait &&
    in_node "$primary" nft "add table ip stall; add chain ip stall in { type filter hook input priority 0; };
      add rule ip stall in ip saddr $SERVICE_NET.$(node_number "$node") tcp dport 5432 drop" &&
    await_status 'drover resource continue-alone db' && operate resource continue-alone db && await_writes || return
  power off "$primary"
  sleep 10
  try "the confirmation has failed" drover_in "$node" stonith confirm --it-is-off "$primary" &&
    try "the maintenance did not end" within 60 drover_in "$node" property unset maintenance-mode &&
    await_status "drover resource accept-data db $node" || return
  ! is_writable "$node" || problems+=("$node lacks commits, and was promoted")
  return_to_pair "$primary"
}

# The primary is demoted before any monitor has confirmed the standby again.
step_leave-after-maintenance() {
  local former=$primary node
  node=$(standby)
  operate property set maintenance-mode=true --wait && operate node standby "$former" && operate property unset maintenance-mode &&
    settle "$node" "$node" && operate node unstandby "$former" && settle "$node"
}

# The manual's restore. The backup is taken when the database has stopped, so that the client misses nothing.
step_restore-database() {
  local node data=${pid_file%/*}
  node=$(standby)
  operate resource disable db-clone --wait &&
    try "the backup was not restored" in_node "$primary" sh -c "cp -a $data $data.backup && rm -r $data && mv $data.backup $data" &&
    operate resource accept-data db "$primary" && operate resource enable db-clone && settle "$primary"
}
