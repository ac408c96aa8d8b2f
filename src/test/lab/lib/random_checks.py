"""The checks of a random round. Each returns its findings as sentences."""
import math
import os

from random_machines import NODES, RUN, Machine, active, agent_calls, is_fence_agent_running, rows


def active_twice(since):
    return [f"active twice: on {words[1]} {' '.join(words[3:5])}" for words in rows(os.environ["VIOLATIONS"], since)]


def fenced(since):
    """Returns a node for each time that another one has cut its power. A node that was off already does not count."""
    without_power, nodes = set(), []
    switched = [words for words in rows(f"{RUN}/power", since) if words[3] in ("on", "off") and words[5] == "ok"]
    for _, _, sender, verb, node, _ in sorted(switched, key=lambda words: int(words[1])):
        if verb == "on":
            without_power.discard(node)
        elif node not in without_power:
            without_power.add(node)
            if sender != "lab":
                nodes.append(node)
    return nodes


def fenced_without_cause(since, faults):
    """A fault may be the cause of one fencing of a node, or make the cluster lose the result of one."""
    fenceable = set().union(*(fault.fenceable([other for other in faults if other is not fault]) for fault in faults))
    nodes = fenced(since)
    return [f"fenced without a cause: {node}" + (f", {nodes.count(node)} times" if node in fenceable else "")
            for node in sorted(set(nodes)) if node not in fenceable or nodes.count(node) > len(faults)]


def service_problems(since):
    """Checks without the daemons that the service answers, has its address once, and was monitored since then."""
    server = active()
    if not server:
        return ["the client gets no answer"]
    holders = [node for node in NODES if Machine(node).has_address(os.environ["VIP"])]
    if holders != [server[0]]:
        return [f"the service is on {server[0]}, its address on {' and '.join(holders) or 'no node'}"]
    if not any(call[1] == server[0] and call[3:] == ["monitor", "end", "0"] for call in agent_calls(since)):
        return [f"the service is not monitored on {server[0]}"]
    return ["a fence agent is running"] if is_fence_agent_running() else []


class View:
    """The cluster according to the metrics of one daemon."""

    def __init__(self, node):
        self.node = node
        self.metrics = Machine(node).metrics()

    def select(self, metric, **wanted):
        return [(labels, value) for name, labels, value in self.metrics if name == metric and wanted.items() <= labels.items()]

    def nodes(self, status):
        return sorted(labels["node"] for labels, value in self.select("ha_cluster_pacemaker_nodes", status=status) if value)

    def is_moved(self):
        return bool(self.select("ha_cluster_pacemaker_location_constraints", resource="service"))

    def failed_starts(self):
        return sorted({labels["resource"] for labels, value in self.select("ha_cluster_pacemaker_fail_count") if value == math.inf})

    def problems(self):
        if not self.nodes("dc"):
            return [f"{self.node} knows no leader" if self.metrics else f"the daemon of {self.node} does not answer"]
        found = [f"{node} is offline" for node in NODES if node not in self.nodes("online")]
        found += [f"{node} is {status}" for status in ("unclean", "pending", "shutdown", "standby") for node in self.nodes(status)]
        found += [f"{labels['type']} is {value:.0f}" for labels, value in self.select("ha_cluster_corosync_quorum_votes")
                  if labels["type"] in ("expected_votes", "total_votes") and value != len(NODES)]
        found += [f"the link to {labels['address']} is down" for labels, value in self.select("drover_link_up") if not value]
        found += [f"{labels['resource']} is {labels['role']}"
                  for labels, _ in self.select("ha_cluster_pacemaker_resources", status="active") if labels["role"] != "started"]
        found += [f"{resource} has failed to start" for resource in self.failed_starts()]
        found += ["the service is still moved"] if self.is_moved() else []
        return [f"{problem} according to {self.node}" for problem in found]
