# Upgrades a running PostgreSQL pair node by node, and takes it back. It begins with the daemon, agent and page of the checkout in
# `--option from=DIR`, and in the mode of `--option replication=asynchronous|strict|synchronous`.
# nodes: 2
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=postgresql-pair.sh
. "$LAB/database/postgresql-pair.sh"
# shellcheck source=../lib/alone-steps.sh
. "$LAB/lib/alone-steps.sh"
page=${STACK_FROM:?name the built checkout of the earlier release with --option from=DIR}/docs/postgresql.md
replication=${STACK_REPLICATION:-asynchronous}
steps=(start upgrade-standby switchover switchover upgrade-primary keeps-mode state-mode ready keeps-mode go-back keeps-mode)
steps+=(ready switchover)
lossless=${steps[*]}
[ "$replication" = asynchronous ] || set_up+=('Make replication synchronous')
# bin/record-agent finds the agent here.
AGENTS=/run/lab/shared/ocf

edit_configuration() {
  [ "$replication" != synchronous ] || sed -i 's/^\( *\)maxlag: .*/&\n\1continue_alone_after: 3/' "$1"
}

boot() {
  in_node "$1" install -d -o postgres -g postgres -m 2775 /run/postgresql
  # The daemons share a machine, and a checkout starts more slowly than a package.
  in_node "$1" sed -i -E 's/^  (restart|boot): .*/  \1: 90s/' /etc/drover/site.yaml
  # Lets the daemon recognize a restart.
  in_node "$1" mount --bind /run/lab/tools/stack/drover/systemctl /usr/bin/systemctl
  in_node "$1" tee /run/lab/daemon.env <<<'export DROVER_SYSTEMD_UNIT=drover.service' >/dev/null
  ! in_node "$1" grep -qxF "$FIRST" /etc/drover/program || use_earlier_agent "$1"
}

use_earlier_agent() {
  local directory
  for directory in {lib,resource.d}/drover; do
    in_node "$1" mount --bind "$STACK_FROM/packaging/ocf/$directory" "$AGENTS/$directory"
  done
  # The page runs pgsql-setup from here.
  in_node "$1" mount --bind "$STACK_FROM/packaging/ocf/lib/drover" /usr/lib/ocf/lib/drover
}

# replace_release NODE PROGRAM COMMAND…: replaces the agent by that command, and restarts the daemon, as a package does.
replace_release() {
  local before
  before=$(server_id "$1")
  try "the agent was not replaced" "${@:3}" "$1" && try "the daemon did not restart" stack restart "$1" "$2" &&
    try "the pair did not form again" within 120 stack formed &&
    try "the server on $1 was restarted" test "$(server_id "$1")" = "$before"
}
use_new_agent() { in_node "$1" umount --lazy "$AGENTS"/{lib,resource.d}/drover /usr/lib/ocf/lib/drover; }

step_upgrade-standby() { undisturbed replace_release "$(standby)" "$DROVER" use_new_agent; }
step_upgrade-primary() { undisturbed replace_release "$primary" "$DROVER" use_new_agent; }
step_state-mode() { undisturbed operate resource update db "replication=$replication" --wait; }

expect_mode() {
  local node begin
  node=$(standby)
  if [ "$replication" = asynchronous ]; then
    try "commits wait for the standby" has_sender "sync_state = 'async'"
    return
  fi
  try "commits do not wait for the standby" within 30 has_sender "sync_state = 'quorum'" && operate node standby "$node" --wait || return
  if [ "$replication" = strict ]; then
    begin=$(now)
    sleep 10
    ! has_written_since "$begin" || problems+=("a commit did not wait for the standby")
  else
    await_writes
  fi
  operate node unstandby "$node"
}
step_keeps-mode() { undisturbed expect_mode; }

# Follows "Go back" in docs/upgrade.md.
go_back() {
  operate resource update db replication= --wait && { [ "$replication" = asynchronous ] || within 60 has_sender "application_name = '$(standby)'"; } &&
    operate property set maintenance-mode=true --wait &&
    replace_release "$(standby)" "$FIRST" use_earlier_agent && replace_release "$primary" "$FIRST" use_earlier_agent &&
    operate property unset maintenance-mode && operate cluster wait --ready 90s
}
step_go-back() { undisturbed go_back; }
