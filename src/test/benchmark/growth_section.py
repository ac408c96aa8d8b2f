"""The section `growth` of `release`: what large inputs cost, in processor time and peak memory."""
import os
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import cluster_shapes
from comparison import Comparison, Release
from results import MeasurementError, Results, run, table
from timed_commands import SCENARIO

# Both releases read the starter of the previous one.
STARTER = ("config init icon --node=node1,node2 --ipmi=node1=admin@192.0.2.201 --ipmi=node2=admin@192.0.2.202"
           " --validator-address=hx2f48b49ca5e8990fddea4d901dc22cd993322ee8 --output-dir=validator")
DAEMON_HEAP = "-Xmx512m"


@dataclass(frozen=True)
class Job:
    line: str
    is_previous: bool = False
    java_options: str = ""


@dataclass(frozen=True)
class Row:
    work: str
    job: Job
    yardstick: str
    other: Job


def beside_previous(work: str, line: str) -> Row:
    return Row(work, Job(line), "the previous release", Job(line, is_previous=True))


ROWS = (
    beside_previous("`explore`, 30 services", "explore sites-30.yaml --time-limit=3h"),
    beside_previous("`explore --faults 2`, the first 1,000 sequences of the validator starter",
                    "explore validator/cluster.yaml --faults=2 --max-sequences=1000 --time-limit=3h"),
    Row("a scenario with 500 services", Job("simulate --timeline scenario.yaml"), "one plan of it", Job("simulate cluster.yaml")),
    Row("`simulate` of 10,000 instances, in a daemon's heap", Job("simulate pool-10000.yaml", java_options=DAEMON_HEAP),
        "1,000 instances", Job("simulate pool-1000.yaml", java_options=DAEMON_HEAP)),
)


def write_inputs(folder: Path, previous: Release) -> None:
    shapes = {"sites-30": cluster_shapes.sites(30), "cluster": cluster_shapes.sites(500),
              "pool-1000": cluster_shapes.plain_pool(1000), "pool-10000": cluster_shapes.plain_pool(10_000)}
    for name, shape in shapes.items():
        (folder / f"{name}.yaml").write_text(shape.to_yaml())
    (folder / "scenario.yaml").write_text(SCENARIO)
    if not (folder / "validator").exists():
        run(previous.drover, *STARTER.split(), cwd=folder)


def measure_job(folder: Path, comparison: Comparison, job: Job) -> tuple[float, float]:
    """Returns the processor seconds and the peak MB."""
    release = comparison.previous if job.is_previous else comparison.current
    environment = dict(os.environ, DROVER_JAVA_OPTIONS=job.java_options)
    with subprocess.Popen([release.drover, *job.line.split()], cwd=folder, env=environment,
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in (0, 1):  # 1 is a finding
        raise MeasurementError(f"`drover {job.line}` exited with {process.returncode}; hint: run it in `{folder}`")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def measure_row(folder: Path, comparison: Comparison, row: Row) -> list[tuple[float, float]]:
    """Runs both jobs at the same time, so that they see the same load."""
    with ThreadPoolExecutor() as threads:
        return list(threads.map(partial(measure_job, folder, comparison), (row.job, row.other)))


def growth(results: Results, comparison: Comparison) -> str:
    comparison.install()
    write_inputs(results.folder, comparison.previous)
    lines = []
    for number, row in enumerate(ROWS):
        own, other = comparison.take(results, f"row-{number + 1}", partial(measure_row, results.folder, comparison, row))
        lines.append((row.work, f"{own[0]:.1f} / {own[1]:.0f}", row.yardstick, f"{other[0]:.1f} / {other[1]:.0f}", f"{own[0] / other[0]:.2f}"))
    return table(("work", "processor seconds / peak MB", "beside", "processor seconds / peak MB", "ratio of the times"), *lines)
