"""The section of `release` that measures what idle daemons cost."""
import contextlib
import os
import re
import signal
import statistics
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from comparison import Comparison
from results import Results, table
from sleeper_cluster import SleeperCluster, Shape, sleeper_cluster

# With shorter timeouts, a busy machine or the tracing would cause elections.
SHAPE = Shape(members=3, witnesses=1, workers=1, services=8, init_options=("--node-timeout=30s",))
SETTLING_SECONDS = 180  # for the warm-up, after which the heap shrinks and the disks begin to rest
MEASURED_SECONDS = 300  # includes one of the rehearsals that keep a member warm
TRACED_SECONDS = 120
ROLES = ("leader", "member", "witness", "worker")
QUANTITIES = ("PSS, MB", "processor seconds per hour", "threads", "syncs per hour")

Figures = dict[str, float]


def proportional_megabytes(pid: int) -> float:
    return int(re.findall(r"^Pss:\s+(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)[0]) / 1024


def processor_seconds(pid: int) -> float:
    """Returns the time of a daemon without that of its agents."""
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def count_syncs(pids: list[int]) -> dict[int, int]:
    command = ["strace", "--follow-forks", "--quiet=all", "--signal=none", "--trace=fsync,fdatasync"]
    tracers = {pid: subprocess.Popen([*command, f"--attach={pid}"], stderr=subprocess.PIPE, text=True) for pid in pids}
    try:
        time.sleep(TRACED_SECONDS)
    finally:
        for tracer in tracers.values():
            tracer.send_signal(signal.SIGINT)
    return {pid: tracer.communicate()[1].count("sync(") for pid, tracer in tracers.items()}


def measure_daemons(pids: list[int]) -> dict[int, Figures]:
    """Measures all at once, so that they see the same load. The syncs are counted afterwards, because tracing takes time."""
    per_hour = 3600 / MEASURED_SECONDS
    before = {pid: processor_seconds(pid) for pid in pids}
    memory = []
    for _ in range(MEASURED_SECONDS // 10):
        time.sleep(10)
        memory.append({pid: proportional_megabytes(pid) for pid in pids})
    # The median omits the moments in which a daemon shares its memory with an agent that it is starting.
    figures = {pid: [statistics.median(sample[pid] for sample in memory), (processor_seconds(pid) - before[pid]) * per_hour,
                     len(os.listdir(f"/proc/{pid}/task"))] for pid in pids}
    syncs = count_syncs(pids)
    return {pid: dict(zip(QUANTITIES, [*figures[pid], syncs[pid] * 3600 / TRACED_SECONDS], strict=True)) for pid in pids}


def mean_by_role(cluster: SleeperCluster, figures: dict[int, Figures]) -> dict[str, Figures]:
    roles = {**cluster.roles, cluster.leader(): "leader"}
    groups = {role: [figures[cluster.processes[node].pid] for node in cluster.nodes if roles[node] == role] for role in ROLES}
    return {role: {name: statistics.mean(each[name] for each in group) for name in QUANTITIES} for role, group in groups.items()}


def idle(results: Results, comparison: Comparison) -> str:
    """Runs a cluster of each release at the same time, and returns a Markdown table."""
    def measure() -> dict[str, dict[str, Figures]]:
        comparison.install()
        with contextlib.ExitStack() as cleanup:
            clusters = [cleanup.enter_context(sleeper_cluster(release, SHAPE, number)) for number, release in enumerate(comparison.both)]
            with ThreadPoolExecutor() as threads:  # so that both have the same age
                list(threads.map(SleeperCluster.start, clusters))
            time.sleep(SETTLING_SECONDS)
            figures = measure_daemons([daemon.pid for cluster in clusters for daemon in cluster.daemons])
            return {cluster.release.name: mean_by_role(cluster, figures) for cluster in clusters}

    found = comparison.take(results, "run", measure)

    def row(name: str, role: str) -> tuple[str, ...]:
        current, previous = (found[release.name][role][name] for release in comparison.both)
        return f"{name}: {role}", f"{current:.0f}", f"{previous:.0f}", f"{current / previous:.2f}" if previous else ""

    return table((f"idle, with {SHAPE.services} services", *comparison.columns()), *(row(name, role) for name in QUANTITIES for role in ROLES))
