"""Runs members, witnesses and worker nodes on loopback, with services that are sleeping processes."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from comparison import Release
from loopback_cluster import PORT, Cluster
from results import HOME

PORTS_PER_KIND = 10  # of heartbeats, replication and metrics
FENCE_AGENT = HOME / "src/main/resources/dev/drover/cli/training/fence_training"
AGENT = """\
#!/bin/sh
file=$OCF_ROOT/$OCF_RESOURCE_INSTANCE.pid
is_running() { [ -s "$file" ] && read -r pid <"$file" && [ -e "/proc/$pid/exe" ]; }
case $1 in
  start) is_running || { sleep 86400 >/dev/null 2>&1 & echo $! >"$file"; } ;;
  stop) ! is_running || kill "$pid"; rm -f "$file" ;;
  monitor) is_running || exit 7 ;;
  meta-data) echo '<resource-agent name="sleeper"><version>1.1</version><parameters/><actions>
    <action name="start" timeout="60s"/><action name="stop" timeout="60s"/><action name="monitor" timeout="60s" interval="10s"/>
    </actions></resource-agent>' ;;
  *) exit 3 ;;
esac
"""


@dataclass(frozen=True)
class Shape:
    members: int
    witnesses: int
    workers: int
    services: int
    init_options: tuple[str, ...] = ()


class SleeperCluster(Cluster):
    """Each node has its own directory of agents, which also holds the process ids of its services."""

    def __init__(self, release: Release, work: Path, shape: Shape, port: int) -> None:
        super().__init__(release, work, shape.members + shape.witnesses + shape.workers, port)
        roles = ["member"] * shape.members + ["witness"] * shape.witnesses + ["worker"] * shape.workers
        self.shape = shape
        self.roles = dict(zip(self.nodes, roles, strict=True))
        self.services = [f"service{number + 1}" for number in range(shape.services)]
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.wrappers: dict[str, list[str]] = {}  # what precedes the command of a node's daemon

    def with_role(self, *roles: str) -> list[str]:
        return [node for node in self.nodes if self.roles[node] in roles]

    def start(self) -> None:
        voters = (f"--{self.roles[node]}={node}=127.0.0.1:{self.port + number}"
                  for number, node in enumerate(self.with_role("member", "witness")))
        workers = (f"--worker={node}=127.0.0.1" for node in self.with_role("worker"))
        self.drover("cluster", "init", "--cluster=bench", *voters, *workers, f"--replication-port={self.port + PORTS_PER_KIND}",
                    "--data=data", *self.shape.init_options)
        for node in self.nodes:
            self.install_agents(node)
            self.start_daemon(node)
        self.await_condition("has no leader", lambda: " leads" in self.logs(), 0.2)
        self.await_quiet()
        (self.work / "cluster.yaml").write_text(self.configuration())
        self.drover("config", "apply", "--force", "--wait=2min", "cluster.yaml")
        self.await_services()

    def install_agents(self, node: str) -> None:
        folder = self.work / node
        (folder / "resource.d/bench").mkdir(parents=True)
        (folder / "resource.d/bench/sleeper").write_text(AGENT)
        shutil.copy(FENCE_AGENT, folder)
        for program in ("resource.d/bench/sleeper", FENCE_AGENT.name):
            (folder / program).chmod(0o755)
        site = self.work / "bench" / node / "site.yaml"
        text = site.read_text().replace("/usr/lib/ocf", str(folder)).replace("- /usr/sbin", f"- {folder}")
        site.write_text(f'{text}metrics: {{address: "127.0.0.1:{self.port + 2 * PORTS_PER_KIND + self.nodes.index(node)}"}}\n')

    def start_daemon(self, node: str) -> None:
        command = [*self.wrappers.get(node, []), self.release.drover, "worker" if self.roles[node] == "worker" else "daemon"]
        with (self.work / f"{node}.log").open("a") as log:
            self.processes[node] = subprocess.Popen(command, env=self.environment(node), stdout=log, stderr=log)
        self.daemons.append(self.processes[node])

    def configuration(self) -> str:
        hosts = ", ".join(self.with_role("member", "worker"))
        resources = [f"{{primitive: {name}, agent: 'ocf:bench:sleeper', operations: {{monitor: 10s}}}}" for name in self.services]
        device = f"{{primitive: power, agent: 'stonith:{FENCE_AGENT.name}', parameters: {{pcmk_host_list: '{hosts}'}}}}"
        # A service that is killed again and again would otherwise wait ever longer for its retries.
        defaults = "{resource: {migration-threshold: INFINITY}}"
        return f"nodes: [{hosts}]\ndefaults: {defaults}\nresources: [{', '.join([*resources, device])}]\n"

    def leader(self) -> str:
        elections = re.findall(r"(\w+) leads, epoch (\d+) term (\d+)", self.logs())
        return max(elections, key=lambda election: (int(election[1]), int(election[2])))[0]

    def service_processes(self, node: str = "*") -> dict[str, int]:
        """Returns the process id of each service that runs on a node, or on any."""
        found = {}
        for file in self.work.glob(f"{node}/*.pid"):
            with contextlib.suppress(OSError, ValueError):  # it is being started or stopped
                pid = int(file.read_text())
                if Path(f"/proc/{pid}/cmdline").read_bytes().startswith(b"sleep\0"):
                    found[file.stem] = pid
        return found

    def await_services(self) -> None:
        self.await_condition("does not run all services", lambda: len(self.service_processes()) == len(self.services), 0.1)

    def kill_services(self, node: str = "*") -> None:
        for pid in self.service_processes(node).values():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)

    def power_off(self, node: str) -> None:
        daemon = self.processes.pop(node)
        self.daemons.remove(daemon)
        daemon.kill()
        daemon.wait()
        self.kill_services(node)

    def apply_policy(self, score: int) -> None:
        """Applies the policy of `drover policy init` with another score. The command has its own cache, as on another machine."""
        policy = self.work / "policy"
        if not policy.exists():
            self.drover("policy", "init", policy)
        rule = policy / "3-score/fast-disk.drl"
        rule.write_text(re.sub(r"Score\(\d+\)", f"Score({score})", rule.read_text()))
        self.drover("policy", "apply", "--force", "--time-limit=0", policy)

    def environment(self, node: str = "operator") -> dict[str, str]:
        return super().environment(node)

    def stop(self) -> None:
        super().stop()
        for node in self.nodes:
            self.kill_services(node)


@contextlib.contextmanager
def sleeper_cluster(release: Release, shape: Shape, number: int = 0) -> Iterator[SleeperCluster]:
    """Yields a cluster that has not started. Clusters that run at the same time need different numbers."""
    with tempfile.TemporaryDirectory() as work:
        cluster = SleeperCluster(release, Path(work), shape, PORT + number * 3 * PORTS_PER_KIND)
        try:
            yield cluster
        finally:
            cluster.stop()
