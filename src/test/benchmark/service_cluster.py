"""Runs generated services on members on loopback, with agents that only keep a state file."""
import contextlib
import os
import socketserver
import threading
from collections.abc import Iterator
from pathlib import Path

import cluster_shapes
from comparison import Release
from loopback_cluster import Cluster

AGENT = """#!/bin/sh
state=$(dirname "$0")/$OCF_RESOURCE_INSTANCE@$OCF_RESKEY_CRM_meta_on_node
case $1 in
  meta-data)
    echo '<resource-agent name="service"><version>1.0</version><parameters/><actions>'
    for action in start stop promote demote; do
      echo "<action name='$action' timeout='20s'/>"
    done
    echo '<action name="monitor" timeout="20s" interval="60s"/></actions></resource-agent>' ;;
  start | demote) echo 0 >"$state" ;;
  promote) echo 8 >"$state" ;;
  stop) rm -f "$state" ;;
  monitor)
    [ -e "$state" ] || exit 7
    read -r code <"$state"
    exit "$code" ;;
esac
"""
# It fences nothing, so a lost node ends the measurement instead of distorting it.
FENCE_AGENT = """#!/bin/sh
case "$* $(cat)" in
  *metadata*)
    echo '<resource-agent name="fence_bench"><parameters><parameter name="plug"><content type="string"/></parameter></parameters>'
    echo '<actions><action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>' ;;
  *action=off* | *action=reboot*) exit 1 ;;
esac
"""


def install_agents(folder: Path) -> None:
    """Writes the agents of cluster_shapes.py to the directories `ocf` and `fence`."""
    _, provider, name = cluster_shapes.AGENT.split(":")
    for path, text in ((f"ocf/resource.d/{provider}/{name}", AGENT), (f"fence/{cluster_shapes.FENCE_AGENT}", FENCE_AGENT)):
        file = folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)


class CheckedService(socketserver.TCPServer):
    allow_reuse_address = True
    request_queue_size = 128


@contextlib.contextmanager
def answering_checks(port: int) -> Iterator[None]:
    """Accepts the connections of TCP checks."""
    with CheckedService(("127.0.0.1", port), socketserver.BaseRequestHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


class ServiceCluster(Cluster):
    """Members that run a shape."""

    init_options = ("--node-timeout=20s",)  # so that no member is lost on a busy machine

    def __init__(self, shape: cluster_shapes.Shape, release: Release, work: Path, size: int, port: int) -> None:
        super().__init__(release, work, size, port)
        self.shape = shape
        install_agents(work)

    def configuration(self) -> str:
        return self.shape.to_yaml()

    def edit_site(self, text: str) -> str:
        return text.replace("/usr/lib/ocf", str(self.work / "ocf")).replace("/usr/sbin", str(self.work / "fence"))

    def processor_seconds_with_children(self) -> float:
        """Includes the agents, and the processes that try new rules."""
        fields = (Path(f"/proc/{daemon.pid}/stat").read_text().rsplit(")", 1)[1].split() for daemon in self.daemons)
        return sum(int(ticks) for each in fields for ticks in each[11:15]) / os.sysconf("SC_CLK_TCK")
