"""The section of `release` that searches for leaks."""
import os
import re
import subprocess
import time
from pathlib import Path

from comparison import CURRENT_RELEASE
from results import JAVA, Results, run, table
from sleeper_cluster import SleeperCluster, Shape, sleeper_cluster

# The timeout allows for the full collections of the measurement.
SHAPE = Shape(members=1, witnesses=0, workers=1, services=5, init_options=("--node-timeout=20s",))
EVENTS = 5000
POLICIES = 50
REST_SECONDS = 75  # unused threads end after a minute
FAILURE_INTERVAL_SECONDS = 1  # a daemon reacts to the exits of a service at most so often
MAX_CHANGE = 0.05

Figures = dict[str, float]


def ask_java(pid: int, *command: str) -> str:
    return run(JAVA.removesuffix("java") + "jcmd", "-J-XX:TieredStopAtLevel=1", pid, *command)


def fewest_entries(folder: str) -> int:
    """Counts several times, because a monitor needs threads and descriptors for a moment."""
    counts = []
    for _ in range(10):
        counts.append(len(os.listdir(folder)))
        time.sleep(0.3)
    return min(counts)


def measure_daemon(pid: int) -> Figures:
    ask_java(pid, "GC.class_histogram")  # its full collection lets the second one free what had to be cleaned up first
    live_bytes = int(ask_java(pid, "GC.class_histogram").split()[-1])
    metaspace = re.findall(r"Both:\s+([\d.]+) KB used", ask_java(pid, "VM.metaspace", "basic", "scale=KB"))[0]
    return {"live heap, MB": live_bytes / 2**20, "metaspace, MB": float(metaspace) / 1024,
            "threads": fewest_entries(f"/proc/{pid}/task"), "descriptors": fewest_entries(f"/proc/{pid}/fd")}


def cause_events(cluster: SleeperCluster, events: Path, total: int) -> None:
    """Kills the services again and again, until the file has so many lines."""
    def kill_unless_done() -> bool:
        cluster.await_services()
        if events.read_text().count("\n") >= total:
            return True
        cluster.kill_services()
        return False

    cluster.await_condition("reports too few events", kill_unless_done, FAILURE_INTERVAL_SECONDS)


def run_changes(cluster: SleeperCluster, events: Path, numbers: range) -> dict[str, Figures]:
    """Applies these policies, kills services before each until the events are due, and measures all nodes at rest."""
    for number in numbers:
        cause_events(cluster, events, EVENTS * (number + 1) // POLICIES)
        cluster.apply_policy(101 + number)
    cluster.await_quiet()
    time.sleep(REST_SECONDS)
    roles = {**cluster.roles, cluster.leader(): "leader"}
    return {f"{node} ({roles[node]})": measure_daemon(daemon.pid) for node, daemon in cluster.processes.items()}


def soak(results: Results) -> str:
    """Compares the daemons in the middle and at the end of many events and changes of policy, and returns a Markdown table."""
    def measure() -> list[dict[str, Figures]]:
        CURRENT_RELEASE.install()
        with sleeper_cluster(CURRENT_RELEASE, SHAPE) as cluster:
            cluster.start()
            events = cluster.work / "events"
            with events.open("w") as output:
                cluster.daemons.append(subprocess.Popen([cluster.release.drover, "events", "--follow"], env=cluster.environment(), stdout=output))
            return [run_changes(cluster, events, numbers) for numbers in (range(POLICIES // 2), range(POLICIES // 2, POLICIES))]

    def row(label: str, first: float, second: float) -> tuple[str, ...]:
        change = second / first - 1
        return label, f"{first:.1f}", f"{second:.1f}", f"{change:+.1%}" + (" **too much**" if abs(change) > MAX_CHANGE else "")

    middle, end = results.take("run", measure)
    return table((f"at rest, during {EVENTS:,} events and {POLICIES} changes of policy", "middle", "end", "change"),
                 *(row(f"{node}: {name}", first[name], second[name])
                   for (node, first), second in zip(middle.items(), end.values(), strict=True) for name in first))
