"""Runs the daemons of a small cluster on loopback."""
import contextlib
import os
import subprocess
import tempfile
import time
from pathlib import Path

from results import MeasurementError, run

PORT = int(os.environ.get("PORT", 17800))
PORTS_PER_KIND = 3  # of heartbeats, replication and metrics
PORTS_PER_CLUSTER = 10
TIMEOUT = 180
QUIET_SECONDS = 3
QUIET_SHARE = 0.05  # of one core, for each daemon


class Cluster:
    """Members with one resource."""

    init_options = ()

    def __init__(self, release, work, size, port):
        self.release, self.work, self.port = release, work, port
        self.nodes = [f"node{number + 1}" for number in range(size)]
        self.daemons = []

    def environment(self, node="node1"):
        """Returns the variables for programs on a member. Each has its own cache of compiled rules, as on separate machines."""
        return dict(os.environ, DROVER_SITE=str(self.work / "bench" / node / "site.yaml"),
                    XDG_STATE_HOME=str(self.work / "state"), XDG_CACHE_HOME=str(self.work / f"cache-{node}"))

    def drover(self, *arguments, **options):
        return run(self.release.drover, *arguments, env=self.environment(), cwd=self.work, **options)

    def start(self):
        members = (f"--member={node}=127.0.0.1:{self.port + number}" for number, node in enumerate(self.nodes))
        self.drover("cluster", "init", "--cluster=bench", *members, f"--replication-port={self.port + PORTS_PER_KIND}", "--data=data",
                    *self.init_options)
        for number, node in enumerate(self.nodes):
            site = self.work / "bench" / node / "site.yaml"
            site.write_text(f'{self.edit_site(site.read_text())}metrics: {{address: "127.0.0.1:{self.port + 2 * PORTS_PER_KIND + number}"}}\n')
            with (self.work / f"{node}.log").open("w") as log:
                self.daemons.append(subprocess.Popen([self.release.drover, "daemon"], env=self.environment(node), stdout=log, stderr=log))
        self.await_condition("has no leader", lambda: " leads" in self.logs(), 0.2)
        self.await_quiet()
        (self.work / "cluster.yaml").write_text(self.configuration())
        self.drover("config", "apply", "--force", "--wait=1min", "cluster.yaml")
        self.await_quiet()

    def edit_site(self, text):
        return text

    def configuration(self):
        text = (f"nodes: [{', '.join(self.nodes)}]\noptions: {{fencing-enabled: false}}\n"
                f"resources: [{{primitive: web, agent: 'ocf:heartbeat:Dummy', parameters: {{state: {self.work}/web}}}}]\n")
        # All daemons would find the same state file, so only one probes and runs the resource.
        return text + "constraints: [{locate: web, on: node1, score: 1, discovery: exclusive}]\n" * (len(self.nodes) > 1)

    def logs(self):
        return "".join((self.work / f"{node}.log").read_text() for node in self.nodes)

    def await_condition(self, problem, condition, pause=0):
        end = time.monotonic() + TIMEOUT
        while not condition():
            if time.monotonic() > end or any(daemon.poll() is not None for daemon in self.daemons):
                raise MeasurementError(f"the cluster of {self.release.name} {problem}:\n{self.logs()}")
            time.sleep(pause)

    def await_quiet(self):
        """Waits for the end of the daemons' start and warm-up, which would slow down whatever is measured next."""
        def is_quiet():
            before = self.processor_seconds()
            time.sleep(QUIET_SECONDS)
            return self.processor_seconds() - before <= QUIET_SHARE * QUIET_SECONDS * len(self.daemons)

        self.await_condition("does not become quiet", is_quiet)

    def processor_seconds(self):
        fields = (Path(f"/proc/{daemon.pid}/stat").read_text().rsplit(")", 1)[1].split() for daemon in self.daemons)
        return sum(int(each[11]) + int(each[12]) for each in fields) / os.sysconf("SC_CLK_TCK")

    def stop(self):
        for daemon in self.daemons:
            daemon.kill()
            daemon.wait()


@contextlib.contextmanager
def clusters(releases, size, create=Cluster):
    """Starts a cluster of each release, one after the other, and yields them by the release's name."""
    with contextlib.ExitStack() as cleanup:
        running = {}
        for number, release in enumerate(releases):
            work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
            cluster = running[release.name] = create(release, work, size, PORT + number * PORTS_PER_CLUSTER)
            cleanup.callback(cluster.stop)
            cluster.start()
        yield running
