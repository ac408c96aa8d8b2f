# Limits a start or demotion of the agent pgsql-rejoin by its progress. Their timeouts must allow for a crash recovery of hours, and
# any access to a hung disk can block the agent itself. So a parent that reads no file waits for signs of life.
# shellcheck shell=bash

# Covers the bounded waits between two signs, as for the cluster's tools.
SUPERVISION_MARGIN=30

is_supervised=${PGSQL_REJOIN_SUPERVISED-}
unset PGSQL_REJOIN_SUPERVISED

show_life() { [[ -z $is_supervised ]] || echo alive >&9; }

# kill_tree ID
kill_tree() {
  local children child
  children=$(pgrep -P "$1")
  kill -KILL "$1" 2>/dev/null
  for child in $children; do kill_tree "$child"; done
}

# supervise AGENT ACTION: runs the action, and exits with its code.
supervise() {
  local limit=${OCF_RESKEY_rejoin_stall_timeout-} output signs sign code
  [[ $limit =~ ^[1-9][0-9]{0,8}$ ]] || limit=120
  limit=$((limit + SUPERVISION_MARGIN))
  exec {output}>&1
  exec {signs}< <(
    PGSQL_REJOIN_SUPERVISED=yes "$BASH" "$1" "$2" 9>&1 >&"$output" {output}>&-
    echo "exit $?"
  )
  while read -r -t "$limit" -u "$signs" sign code; do
    [[ $sign != exit ]] || exit "$code"
  done
  kill_tree $!
  echo "${OCF_EXIT_REASON_PREFIX:-ocf-exit-reason:}the action $2 has not advanced for $limit s; check the disk and PostgreSQL's log" >&2
  exit 1
}
