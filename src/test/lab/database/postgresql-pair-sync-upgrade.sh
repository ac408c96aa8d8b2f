# Upgrades a running synchronous pair, sets continue_alone_after halfway, and goes back. It needs `--option from=DIR`.
# nodes: 2
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=postgresql-pair-upgrade.sh
. "$LAB/database/postgresql-pair-upgrade.sh"
# shellcheck source=../lib/alone-steps.sh
. "$LAB/lib/alone-steps.sh"
set_up+=('Make replication synchronous')
steps=(start upgrade-primary ready set-parameter wait-for-standby upgrade-standby ready continue-without-standby)
steps+=(go-back-while-alone ready)
lossless=${steps[*]}

step_set-parameter() { undisturbed operate resource update db continue_alone_after=3 --force; }

# without_standby COMMAND…
without_standby() {
  local node
  node=$(standby)
  operate node standby "$node" --wait && "$@"
  operate node unstandby "$node"
}

expect_waiting() {
  local begin
  begin=$(now)
  sleep 12
  ! has_written_since "$begin" || problems+=("a commit did not wait for the standby")
}

# Replaces the agent and restarts the daemon, as the earlier package does.
go_back() {
  local directory
  for directory in {lib,resource.d}/drover; do
    in_node "$1" mount --bind "$STACK_FROM/packaging/ocf/$directory" "$AGENTS/$directory"
  done
  try "the daemon did not restart" stack restart "$1" "$FIRST" && try "the pair did not form again" within 120 stack formed
}
go_back_and_wait() { await_writes && go_back "$primary" && expect_waiting && go_back "$(standby)"; }

step_wait-for-standby() { undisturbed without_standby expect_waiting; }
step_continue-without-standby() { undisturbed without_standby await_writes; }
step_go-back-while-alone() { undisturbed without_standby go_back_and_wait; }
