# Settings of the whole lab: sourced by the shell files, read from the environment by the others.
# The addresses exist only in the lab's network namespaces, so several labs can run at the same time.
# shellcheck shell=bash
LAB=${LAB:-$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)}
LAB_RUN=${LAB_RUN:?the folder of this run}
LAB_NODES=${LAB_NODES:-2}
LAB_STACK=${LAB_STACK-}
# the name of each node without its number
LAB_NODE_PREFIX=${LAB_NODE_PREFIX:-node}
# the name of the witness; empty if there is none
LAB_WITNESS=${LAB_WITNESS-}
# the resources besides the measured service: `plain` for none, or `full`
LAB_WORKLOAD=${LAB_WORKLOAD:-plain}
# the name of a file in database/; empty if the lab runs its own service
LAB_DATABASE=${LAB_DATABASE-}
# the timeout of each node's watchdog in seconds; empty if nodes have none
LAB_WATCHDOG=${LAB_WATCHDOG-}
SERVICE_NET=10.90.0
CLUSTER_NET=10.91.0
VIP=$SERVICE_NET.100
CLIENT_ADDRESS=$SERVICE_NET.250
POWER_ADDRESS=$SERVICE_NET.254
POWER_PORT=7001
SERVICE_PORT=7000
VIOLATIONS=$LAB_RUN/shared/violations
TRACE=$LAB_RUN/shared/trace
# exists after a node was upgraded
UPGRADED=$LAB_RUN/upgraded
# contains the seconds that the service takes to stop; usually missing
STOP_DELAY=$LAB_RUN/shared/stop-delay
# contains the seconds that the next start of the service takes; usually missing
START_DELAY=$LAB_RUN/shared/start-delay
ANSWERS=$LAB_RUN/answers
# uses the system's python3, even if the user's PATH has another one
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export LAB LAB_RUN LAB_NODES LAB_NODE_PREFIX LAB_STACK LAB_WITNESS LAB_WORKLOAD LAB_DATABASE LAB_WATCHDOG
export SERVICE_NET CLUSTER_NET VIP CLIENT_ADDRESS POWER_ADDRESS POWER_PORT SERVICE_PORT
export VIOLATIONS TRACE UPGRADED STOP_DELAY START_DELAY ANSWERS PATH

# Prints the names of all nodes that run services, one per line.
node_names() { seq -f "$LAB_NODE_PREFIX%g" "$LAB_NODES"; }
# Prints the names of all machines: the nodes, and the witness if there is one.
machine_names() {
  node_names
  [ -z "$LAB_WITNESS" ] || echo "$LAB_WITNESS"
}
# node_number MACHINE: prints the last part of its addresses.
node_number() { if [ "$1" = "$LAB_WITNESS" ]; then echo 10; else echo "${1#"$LAB_NODE_PREFIX"}"; fi; }
# name_node NODE: exports the variables that a stack gets in that node.
name_node() {
  NODE=$1 NODE_NUMBER=$(node_number "$1")
  NODE_SERVICE_ADDRESS=$SERVICE_NET.$NODE_NUMBER NODE_CLUSTER_ADDRESS=$CLUSTER_NET.$NODE_NUMBER
  export NODE NODE_NUMBER NODE_SERVICE_ADDRESS NODE_CLUSTER_ADDRESS
}
# Prints the time in nanoseconds since the epoch, which all files of a run use.
now() { date +%s%N; }
