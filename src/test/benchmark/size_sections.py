"""The sections of `release` that give a command a large cluster file. Each returns a Markdown table."""
import json
import os
import subprocess
import time
from pathlib import Path

from comparison import Comparison, Release
from results import MeasurementError, Results, run, table

HEAD = """\
defaults: {resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h}}
nodes: [ash, elm, oak]
witnesses: []
resources:
"""
GROUP = """\
  - group: site{number}
    members:
      - {{primitive: ip{number}, agent: "ocf:heartbeat:IPaddr2", parameters: {{ip: 192.0.2.{host}}}, operations: {{monitor: 10s}}}}
      - {{primitive: web{number}, agent: "systemd:web{number}", checks: {{up: {{tcp: "127.0.0.1:{port}"}}}}}}
"""
DEVICE = '  - {primitive: pdu, agent: "stonith:fence_apc_snmp", parameters: {ip: 192.0.2.200, pcmk_host_list: "ash,elm,oak"}}\n'
HEAPS = ("256m", "4g")


def write_cluster(folder: Path, groups: int) -> Path:
    """Writes a cluster whose groups each have an address, and a service with a check."""
    file = folder / f"{groups}-groups.yaml"
    texts = (GROUP.format(number=number, host=number % 190 + 1, port=8000 + number % 999) for number in range(groups))
    file.write_text(HEAD + "".join(texts) + DEVICE)
    return file


def processor_seconds() -> float:
    """Returns the processor time of all commands that have ended."""
    times = os.times()
    return times.children_user + times.children_system


def explore(groups: int, results: Results, comparison: Comparison) -> str:
    """Explores a cluster once with each release, and compares their tables."""
    file = write_cluster(results.folder, groups)

    def search(release: Release) -> dict[str, object]:
        release.install()
        before = processor_seconds()
        output = run(release.drover, "explore", file, "--strict", "--time-limit=3h", "--output-as=json", cwd=results.folder)
        return {"seconds": processor_seconds() - before, "report": json.loads(output)}

    found = comparison.take(results, "run", lambda: {release.name: search(release) for release in comparison.both})
    current, previous = (found[release.name] for release in comparison.both)
    return table(("processor seconds", *comparison.columns(), "same report"),
                 (f"`drover explore` of {2 * groups} primitives with {groups} checks",
                  f"{current['seconds']:.0f}", f"{previous['seconds']:.0f}", f"{current['seconds'] / previous['seconds']:.2f}",
                  "yes" if current["report"] == previous["report"] else "no"))


def verify_with_heap(file: Path, heap: str) -> tuple[str, ...]:
    """Returns a row. The command must warn, and then end with a result or with the error about memory."""
    run("./drover", "--version")  # creates the archive of classes
    begin, before = time.monotonic(), processor_seconds()
    with subprocess.Popen(["./drover", "cluster", "verify", file], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
                          env=dict(os.environ, DROVER_JAVA_OPTIONS=f"-Xmx{heap}")) as process:
        warning = process.stderr.readline()
        warned = time.monotonic() - begin
        errors = process.stderr.read()
    lacks_memory = errors.startswith("error: out of memory")
    if not warning.startswith("warning:") or not (lacks_memory or process.returncode in (0, 1)):
        raise MeasurementError(f"`cluster verify` exited with {process.returncode}:\n{warning}{errors}")
    return f"`-Xmx{heap}`", f"{warned:.1f}", f"{processor_seconds() - before:.0f}", "out of memory" if lacks_memory else "its result"


def verify(groups: int, results: Results) -> str:
    """Verifies a file with far more resources than real clusters have, once with each heap."""
    file = write_cluster(results.folder, groups)
    rows = results.take("run", lambda: [verify_with_heap(file, heap) for heap in HEAPS])
    return table((f"`drover cluster verify` of {2 * groups:,} primitives", "seconds until the warning", "processor seconds", "ends with"), *rows)
