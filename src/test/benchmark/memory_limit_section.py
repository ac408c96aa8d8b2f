"""The section of `release` that limits the memory of a leader."""
import contextlib
import os
import re
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from comparison import CURRENT_RELEASE
from results import MeasurementError, Results, table
from sleeper_cluster import SleeperCluster, Shape, sleeper_cluster

SHAPE = Shape(members=2, witnesses=1, workers=0, services=5, init_options=("--node-timeout=20s",))
LIMIT_MEGABYTES = 512
ROOT = Path("/sys/fs/cgroup")
HAS_VERSION_1 = (ROOT / "memory").is_dir()
LIMIT_FILE, KILLS_FILE = ("memory.limit_in_bytes", "memory.oom_control") if HAS_VERSION_1 else ("memory.max", "memory.events")


class ControlGroup:
    """Limits the memory of a daemon, and of all that it starts."""

    def __init__(self, name: str) -> None:
        own = re.findall(r":memory:/(.*)", Path("/proc/self/cgroup").read_text())
        # In version 2, a group that has processes cannot limit its children.
        self.folder = (ROOT / "memory" / own[0] if HAS_VERSION_1 else ROOT) / f"drover-benchmark-{os.getpid()}-{name}"
        self.wrapper = ["sh", "-c", 'echo 0 >"$0" && exec "$@"', str(self.folder / "cgroup.procs")]
        self.peak_megabytes = 0.0

    def pids(self) -> list[str]:
        return (self.folder / "cgroup.procs").read_text().split()

    def kills(self) -> int:
        return int(re.findall(r"^oom_kill (\d+)", (self.folder / KILLS_FILE).read_text(), re.MULTILINE)[0])

    def sample(self) -> None:
        """Notes the resident memory of the daemon and its trial. The group's own count omits files that others have read first."""
        pages = {}
        for pid in self.pids():
            with contextlib.suppress(OSError):  # it has exited
                # An agent that is being started still has the command and the memory of its daemon.
                command = Path(f"/proc/{pid}/cmdline").read_bytes()
                if b"-Ddrover.home" in command:
                    pages[command] = max(pages.get(command, 0), int(Path(f"/proc/{pid}/statm").read_text().split()[1]))
        self.peak_megabytes = max(self.peak_megabytes, sum(pages.values()) * os.sysconf("SC_PAGE_SIZE") / 2**20)

    def take_peak(self) -> float:
        self.sample()
        peak, self.peak_megabytes = self.peak_megabytes, 0.0
        return peak


@contextlib.contextmanager
def control_group(name: str) -> Iterator[ControlGroup]:
    group, has_ended = ControlGroup(name), threading.Event()

    def sample_until_end() -> None:
        while not has_ended.wait(0.1):
            group.sample()

    sampler = threading.Thread(target=sample_until_end)
    group.folder.mkdir()
    sampler.start()
    try:
        (group.folder / LIMIT_FILE).write_text(str(LIMIT_MEGABYTES << 20))
        yield group
    finally:
        has_ended.set()
        sampler.join()
        end = time.monotonic() + 60
        while group.pids() and time.monotonic() < end:
            time.sleep(0.1)
        group.folder.rmdir()


def fail_over_and_apply(cluster: SleeperCluster, groups: dict[str, ControlGroup]) -> dict[str, float]:
    """Returns the peaks of the member that leads after the failover."""
    cluster.start()
    cluster.await_quiet()
    lost = cluster.leader()
    survivor = next(node for node in groups if node != lost)
    peaks = {"its start": groups[survivor].take_peak()}
    cluster.power_off(lost)
    cluster.await_services()
    cluster.start_daemon(lost)
    cluster.await_quiet()
    peaks["a failover"] = groups[survivor].take_peak()
    for number in (1, 2):
        cluster.apply_policy(100 + number)
        cluster.await_quiet()
        peaks[f"`policy apply` no. {number}"] = groups[survivor].take_peak()
    if cluster.leader() != survivor or any(group.kills() for group in groups.values()):
        raise MeasurementError(f"{survivor} has not remained the leader, or the kernel has killed a process:\n{cluster.logs()}")
    return peaks


def memory_limit(results: Results) -> str:
    """Gives each member a control group of its own, runs the commands outside, and returns a Markdown table."""
    def measure() -> dict[str, float]:
        CURRENT_RELEASE.install()
        with contextlib.ExitStack() as cleanup:
            groups = {f"node{number + 1}": cleanup.enter_context(control_group(str(number))) for number in range(SHAPE.members)}
            cluster = cleanup.enter_context(sleeper_cluster(CURRENT_RELEASE, SHAPE))
            cluster.wrappers = {node: group.wrapper for node, group in groups.items()}
            return fail_over_and_apply(cluster, groups)

    return table((f"a leader of {SHAPE.services} services in a control group of {LIMIT_MEGABYTES} MB", "peak of resident memory, MB"),
                 *((step, f"{peak:.0f}") for step, peak in results.take("run", measure).items()))
