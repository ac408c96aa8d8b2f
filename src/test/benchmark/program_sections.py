"""The sections of `release` that measure single programs. Each returns a Markdown table."""
import contextlib
import json
import os
import shutil
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from results import HOME, MeasurementError, run

JAVA = f"{os.environ['JAVA_HOME']}/bin/java" if os.environ.get("JAVA_HOME") else "java"
PORT = int(os.environ.get("PORT", 17800))  # and the next two, on loopback
SCENARIO = "scenarios/validator-pair/active-node-loses-power.yaml"
COMMANDS = ("--version", "--help", "status", "events", "node unstandby node1", "resource enable web", f"simulate {SCENARIO}")


def elapsed(*command, **options):
    begin = time.monotonic()
    run(*command, **options)
    return time.monotonic() - begin


def spread(values, digits):
    return f"{min(values):.{digits}f} / **{statistics.median(values):.{digits}f}** / {max(values):.{digits}f}"


def table(head, *rows):
    return "\n".join(f"| {' | '.join(row)} |" for row in (head, ["---"] * len(head), *rows))


def decisions(results):
    def measure():
        return run(JAVA, "-Xmx1g", "-XX:+UseSerialGC", f"-Ddrover.home={HOME}", "-cp",
                   "target/test-classes:target/classes:target/lib/*", "dev.drover.benchmark.Benchmark",
                   "--size=100-on-16,1000-on-16", "--situation=NODE_LOST", f"--rounds={results.runs}", "--warm-up=5")

    return next(part for part in results.take(f"{results.runs}-runs", measure).split("\n\n") if part.startswith("| primitives"))


def install(folder):
    """Returns the launcher of a copy as in the packages. That of a checkout first searches for changed sources."""
    shutil.copytree("target/lib", folder / "lib")
    shutil.copytree("rules", folder / "rules")
    shutil.copy("packaging/launcher.sh", folder / "lib")
    shutil.copy("target/drover.jar", folder)
    (folder / "cache").mkdir()
    return shutil.copy("packaging/drover", folder)


@contextlib.contextmanager
def single_member(drover, work):
    """Runs a cluster with one resource, and yields the environment for commands on its member."""
    run(drover, "cluster", "init", "--cluster=bench", f"--member=node1=127.0.0.1:{PORT}", f"--replication-port={PORT + 1}",
        "--data=data", cwd=work)
    site, cluster, log = work / "bench/node1/site.yaml", work / "cluster.yaml", work / "log"
    site.write_text(f'{site.read_text()}metrics: {{address: "127.0.0.1:{PORT + 2}"}}\n')
    cluster.write_text("nodes: [node1]\noptions: {fencing-enabled: false}\n"
                       f"resources: [{{primitive: web, agent: 'ocf:heartbeat:Dummy', parameters: {{state: {work}/web}}}}]\n")
    environment = dict(os.environ, DROVER_SITE=str(site), XDG_STATE_HOME=str(work / "state"))
    with log.open("w") as output, subprocess.Popen([drover, "daemon"], env=environment, stdout=output, stderr=output) as daemon:
        try:
            end = time.monotonic() + 60
            while " leads" not in log.read_text():
                if time.monotonic() > end or daemon.poll() is not None:
                    raise MeasurementError(f"the daemon does not lead:\n{log.read_text()}")
                time.sleep(0.2)
            run(drover, "config", "apply", "--wait=1min", cluster, env=environment)
            yield environment
        finally:
            daemon.kill()


def commands(results):
    def measure():
        with tempfile.TemporaryDirectory() as work:
            drover = install(Path(work, "program"))
            lines = {"java -version": [JAVA, "-version"], **{f"drover {line}": [drover, *line.split()] for line in COMMANDS}}
            with single_member(drover, Path(work)) as environment:
                # two rounds warm up the daemon and the file cache
                rounds = [{name: 1000 * elapsed(*line, env=environment) for name, line in lines.items()}
                          for _ in range(2 + results.runs)][2:]
        return {name: [times[name] for times in rounds] for name in lines}

    found = results.take(f"{results.runs}-runs", measure)
    java = statistics.median(found["java -version"])
    return table(("command", "ms", "multiple of `java -version`"),
                 *((f"`{name}`", spread(times, 0), f"{statistics.median(times) / java:.1f}") for name, times in found.items()))


def rule(results):
    """Measures a simulation after each of several different edits, none of which is in the cache."""
    def measure():
        run("./drover", "--version")  # creates the archive of classes
        with tempfile.TemporaryDirectory() as work:
            copy = shutil.copytree("rules", Path(work, "rules"))
            file, old = copy / "3-score/stickiness.drl", "new Stickiness($id, 1)"
            text, times = file.read_text(), []
            if old not in text:
                raise MeasurementError(f"`{file.name}` does not contain `{old}`; hint: choose another edit in {__file__}")
            for number in range(results.runs):
                file.write_text(text.replace(old, f"new Stickiness($id, {number + 2})"))
                times.append(elapsed("./drover", "simulate", "--rules", copy, SCENARIO, env=dict(os.environ, XDG_CACHE_HOME=work)))
            return times

    return table(("after an edit of one rule", "seconds"),
                 (f"`drover simulate --rules COPY {SCENARIO}`", spread(results.take(f"{results.runs}-runs", measure), 2)))


def explore(cluster, results):
    arguments = ("explore", f"scenarios/{cluster}/cluster.yaml", "--faults", "2")

    def measure():
        run("./drover", "--version")  # creates the archive of classes
        before = os.times()
        found = json.loads(run("./drover", *arguments, "--output-as=json"))["coverage"]
        if found["limitReached"]:
            raise MeasurementError("the search has reached its limit")
        after = os.times()
        processor = after.children_user + after.children_system - before.children_user - before.children_system
        return found["sequences"], after.elapsed - before.elapsed, processor

    sequences, seconds, processor = zip(*(results.take(f"run-{number + 1}", measure) for number in range(results.runs)))
    return table(("command", "sequences", "elapsed seconds", "processor seconds"),
                 (f"`drover {' '.join(arguments)}`", f"{max(sequences):,}", spread(seconds, 1), spread(processor, 1)))
