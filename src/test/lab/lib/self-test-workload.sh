# Tests `check-workload` with state files and processes that this script creates on `node1` and `node2`. Sourced by
# `self-test`, which defines `fail` and `passed`.
# shellcheck shell=bash
. "$LAB/lib/workload.sh"

check_workload() { "$LAB/bin/check-workload" "$@" || true; }
expect_problem() { [[ $(check_workload "${@:2}") == *"$1"* ]] || fail "expected \`$1\`, found: $(check_workload "${@:2}")"; }
state() { in_node "$1" bash -c "echo $2 >$STATEFUL_STATE"; }
page() {
  in_node node1 env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=nginx "OCF_RESKEY_configfile=$PAGE_CONFIGURATION" \
    /usr/lib/ocf/resource.d/heartbeat/nginx "$1" >/dev/null 2>&1
}

expect_problem "promoted in no node; nginx in no node; the dummy is in \`no node\`, expected \`node1 node2\`" 0
state node1 Promoted
state node2 Unpromoted
in_node node1 touch "$DUMMY_STATE"
expect_problem "the dummy is in \`node1\`, expected \`node1 node2\`" 0
rest="nginx in no node"
if command -v nginx >/dev/null; then
  in_node node1 ip addr add "$PAGE_ADDRESS/24" dev service
  page start || fail "nginx does not start"
  rest=""
else
  echo "skipped: a page needs \`nginx\`; hint: run $LAB/install"
fi
[ "$(check_workload 0 node2)" = "$rest" ] || fail "unexpected problems: $(check_workload 0 node2)"
in_node node2 touch "$DUMMY_STATE"
expect_problem "the dummy is in \`node1 node2\`, expected \`node1\`" 0 node2
[ "$(check_workload 0)" = "$rest" ] || fail "unexpected problems: $(check_workload 0)"
[ -n "$rest" ] || {
  page stop || fail "nginx does not stop"
  expect_problem "nginx in no node" 0
}
state node1 Unpromoted
state node2 Promoted
expect_problem "the service, which runs with the promoted instance, is answered by \`node1\`, expected \`node2\`" 0
[ -z "$(check_workload twice)" ] || fail "a resource is reported as active twice: $(check_workload twice)"
state node1 Promoted
expect_problem "promoted in \`node1 node2\` at once" twice
for node in node1 node2; do in_node "$node" rm "$DUMMY_STATE" "$STATEFUL_STATE"; done
passed "unexpected workload is reported"
