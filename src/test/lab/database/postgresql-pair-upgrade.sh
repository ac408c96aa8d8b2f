# Upgrades a running PostgreSQL pair node by node. It begins with the daemon, agent and page of the checkout in `--option from=DIR`.
# nodes: 2
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=postgresql-pair.sh
. "$LAB/database/postgresql-pair.sh"
page=${STACK_FROM:?name the built checkout of the earlier release with --option from=DIR}/docs/postgresql.md
steps=(start upgrade-standby switchover kill switchover kill off return off return upgrade-primary switchover ready)
lossless+=' upgrade-standby upgrade-primary'
# bin/record-agent finds the agent here.
AGENTS=/run/lab/shared/ocf

boot() {
  local directory
  in_node "$1" install -d -o postgres -g postgres -m 2775 /run/postgresql
  # The daemons share a machine, and a checkout starts more slowly than a package.
  in_node "$1" sed -i -E 's/^  (restart|boot): .*/  \1: 90s/' /etc/drover/site.yaml
  # Lets the daemon recognize a restart.
  in_node "$1" mount --bind /run/lab/tools/stack/drover/systemctl /usr/bin/systemctl
  in_node "$1" tee /run/lab/daemon.env <<<'export DROVER_SYSTEMD_UNIT=drover.service' >/dev/null
  in_node "$1" grep -qxF "$FIRST" /etc/drover/program || return 0
  for directory in {lib,resource.d}/drover; do
    in_node "$1" mount --bind "$STACK_FROM/packaging/ocf/$directory" "$AGENTS/$directory"
  done
}

# Replaces the agent and restarts the daemon, as the package does.
upgrade() {
  local before
  before=$(server_id "$1")
  try "the agent was not replaced" in_node "$1" umount --lazy "$AGENTS"/{lib,resource.d}/drover &&
    try "the daemon did not restart" stack restart "$1" "$DROVER" &&
    try "the pair did not form again" within 120 stack formed && settle "$primary" &&
    try "the server on $1 was restarted" test "$(server_id "$1")" = "$before"
}

step_upgrade-standby() { undisturbed upgrade "$(standby)"; }
step_upgrade-primary() { undisturbed upgrade "$primary"; }
