"""The sections of `release` that time one decision of both releases, and of Pacemaker. Each returns a Markdown table."""
import os
import re
import shlex
import shutil
import statistics
import subprocess
import tempfile
from pathlib import Path

from results import HOME, JAVA, MeasurementError, run, spread, table

NODES = 16
REPEAT = 7
WARM_UP_SECONDS = 5
PACEMAKER = "Pacemaker"
# The launcher takes this program for Java. It keeps all options for a daemon, and runs another command with them.
JAVA_OF_DAEMON = """#!/bin/bash
[ "${{!#}}" = daemon ] || exec {java} "$@"
exec {java} "${{@:1:$#-1}}" {command}
"""


def generate_input(folder, primitives):
    """Returns a directory with the state of a generated cluster that has just lost a node."""
    size = f"{primitives}-on-{NODES}"
    if not (folder / size / "lost/lost.xml").exists():
        run(JAVA, "-Xmx1g", "-XX:+UseSerialGC", f"-Ddrover.home={HOME}", "-cp", "target/test-classes:target/classes:target/lib/*",
            "dev.drover.benchmark.Benchmark", f"--size={size}", "--situation=NODE_LOST", "--rounds=1", "--repeat=1", "--warm-up=0",
            f"--keep={folder}")
    return folder / size / "lost"


def profile(command, pattern, **options):
    """Returns the seconds that a pattern finds in the output of a command, and the peak memory in megabytes."""
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options) as process:
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    found = re.search(pattern, output)
    if status or not found:
        raise MeasurementError(f"`{command[0]}` has reported no time:\n{output}")
    return float(found[1]), usage.ru_maxrss / 1024


def decide_as_daemon(release, inputs):
    command = ["simulate", "--profile", f"--warm-up={WARM_UP_SECONDS}", f"--repeat={REPEAT}", str(inputs)]
    with tempfile.TemporaryDirectory(dir=release.home) as java_home:
        java = Path(java_home, "bin/java")
        java.parent.mkdir()
        java.write_text(JAVA_OF_DAEMON.format(java=shlex.quote(shutil.which(JAVA)), command=shlex.join(command)))
        java.chmod(0o755)
        seconds, megabytes = profile([release.drover, "daemon"], r"(?m)^\S+\.xml ([\d.]+) s, reading", env=dict(os.environ, JAVA_HOME=java_home))
    return {"ms": 1000 * seconds, "megabytes": megabytes}


def decide_with_pacemaker(inputs):
    if not shutil.which("crm_simulate"):
        raise MeasurementError("`crm_simulate` is missing; hint: run src/test/lab/install")
    seconds, megabytes = profile(["crm_simulate", "--profile", inputs, f"--repeat={REPEAT}", "--output-as=xml"], r'duration="([\d.]+)"')
    return {"ms": 1000 * seconds / REPEAT, "megabytes": megabytes}


def decision(primitives, results, comparison):
    def measure(number):
        comparison.install()
        inputs = generate_input(results.folder, primitives)
        found = {release.name: decide_as_daemon(release, inputs) for release in comparison.in_turn(number)}
        return {**found, PACEMAKER: decide_with_pacemaker(inputs)}

    rounds = [comparison.take(results, f"round-{number + 1}", lambda: measure(number)) for number in range(results.runs)]

    def row(label, key):
        ours, theirs = ([values[name][key] for values in rounds] for name in (comparison.current.name, PACEMAKER))
        return (label, *comparison.cells(rounds, 0, lambda value: value[key]),
                spread(theirs, 0), f"{statistics.median(theirs) / statistics.median(ours):.1f}")

    return table((f"{primitives:,} primitives on {NODES} nodes, one node lost", *comparison.columns(), PACEMAKER, "Pacemaker ÷ this checkout"),
                 row("a decision, ms", "ms"), row("peak memory, MB", "megabytes"))
