"""A real cluster on loopback: the member a, and the worker nodes b and c."""

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from .program import Failure, Program

INPUT = Path(__file__).resolve().parent / "input"
# The worker nodes start first, so that the member does not wait for them.
NODES = ("b", "c", "a")
PORTS_PER_CLUSTER = 2

# Only ends a run that hangs. On a busy machine, the compilation of a whole copy of the rules can take a minute.
TIMEOUT_SECONDS = 180

# Every release reads this form. A worker node is fenced once its daemon has been away for the time `boot`.
SITE_FILE = """\
cluster: stored
node: {node}
role: {role}
data: {folder}/data/{node}
members:
  a: {{addresses: ["127.0.0.1:{port}"], replication: "127.0.0.1:{replication_port}"}}
agents: [b, c]
tls: {{authority: authority.pem, certificate: node.pem, key: node.key}}
heartbeat: {{interval: 250ms, missed: 16}}
patience: {{boot: 15s}}
resource-agents: {{ocf: {folder}/ocf, fence: [{folder}/sbin], watch: 0s}}
"""


class Cluster:
    """Runs the daemons of one program in a directory. What runs where is read from the agents' files, not from a daemon."""

    def __init__(self, program: Program, folder: Path, port: int) -> None:
        self.program = program
        self.folder = folder
        self.port = port
        self.daemons: dict[str, subprocess.Popen[bytes]] = {}
        self.environment = os.environ | {
            "DROVER_SITE": str(folder / "sites/operator/site.yaml"),
            "XDG_STATE_HOME": str(folder / "state"),
        }

    def __enter__(self) -> "Cluster":
        for directory in ("services", "data", "ocf/resource.d/test", "sbin"):
            (self.folder / directory).mkdir(parents=True)
        shutil.copy(INPUT / "service", self.folder / "ocf/resource.d/test")
        shutil.copy(INPUT / "fence_files", self.folder / "sbin")
        self.forget_calls()
        self._create_site_files()
        return self

    def __exit__(self, *exception: object) -> None:
        self.kill(*self.daemons)

    def _create_site_files(self) -> None:
        """Certificates are made for each run, so that the stored data has no key, and never expires."""
        worker = f"--{self.program.worker_word}"
        self.run(
            *("cluster", "init", "--cluster", "stored", self.program.output_option, "sites"),
            *("--member", f"a=127.0.0.1:{self.port}", "--replication-port", str(self.port + 1)),
            *(worker, "b=127.0.0.1", worker, "c=127.0.0.1"),
        )
        for node in NODES:
            role = "member" if node == "a" else "agent"
            text = SITE_FILE.format(node=node, role=role, folder=self.folder, port=self.port, replication_port=self.port + 1)
            self._site_file(node).write_text(text + ('metrics: "off"\n' if self.program.has_metrics else ""))

    def _site_file(self, node: str) -> Path:
        return self.folder / "sites" / node / "site.yaml"

    def start(self, *nodes: str) -> None:
        for node in nodes:
            command = "daemon" if node == "a" else self.program.worker_word
            with (self.folder / f"{node}.log").open("ab") as log:
                self.daemons[node] = subprocess.Popen(
                    [self.program.launcher, command, "--site", self._site_file(node)],
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    env=self.environment,
                )

    def kill(self, *nodes: str) -> None:
        """Ends daemons at once. Their services keep running."""
        for node in nodes:
            daemon = self.daemons.pop(node)
            daemon.send_signal(signal.SIGKILL)
            daemon.wait()

    def try_run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        try:
            return subprocess.run(
                [self.program.launcher, *arguments],
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                cwd=self.folder,
                env=self.environment,
                timeout=TIMEOUT_SECONDS,
                check=False,
            )
        except subprocess.TimeoutExpired as late:
            raise Failure(f"`drover {' '.join(arguments)}` has not ended after {TIMEOUT_SECONDS} s") from late

    def run(self, *arguments: str) -> str:
        """Runs a command that must succeed, and returns its output."""
        result = self.try_run(*arguments)
        if result.returncode != 0:
            raise Failure(f"`drover {' '.join(arguments)}` exited with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def wait_until(self, description: str, condition: Callable[[], bool], pause: float = 0.1) -> None:
        end = time.monotonic() + TIMEOUT_SECONDS
        while not condition():
            for node, daemon in self.daemons.items():
                if daemon.poll() is not None:
                    raise Failure(f"the daemon of {node} exited with {daemon.returncode}; see {self.folder}/{node}.log")
            if time.monotonic() > end:
                raise Failure(f"waited {TIMEOUT_SECONDS} s until {description}; these services run: {self.services()}")
            time.sleep(pause)

    def wait_for_leader(self) -> None:
        self.wait_until("a member leads", lambda: self.try_run("config", "show").returncode == 0, pause=1)

    def services(self) -> list[str]:
        """Returns the running services, each as RESOURCE.NODE."""
        return sorted(file.name for file in (self.folder / "services").iterdir())

    def calls(self) -> list[str]:
        """Returns the calls of agents, such as `start web on c` and `fence c`."""
        return (self.folder / "calls").read_text().splitlines()

    def forget_calls(self) -> None:
        (self.folder / "calls").write_text("")

    def lose(self, node: str) -> None:
        self.kill(node)
        self.wait_until(f"{node} is fenced", lambda: f"fence {node}" in self.calls())

    def wait_for_monitors(self) -> None:
        """Waits until each running service has been monitored twice, and so not only probed."""
        earlier = len(self.calls())

        def are_monitored() -> bool:
            calls = self.calls()[earlier:]
            return all(calls.count("monitor " + service.replace(".", " on ")) >= 2 for service in self.services())

        self.wait_until("all services are monitored", are_monitored)
