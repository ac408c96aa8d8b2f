"""Keeps the measurements of one section of `release`, each with its commit and the load of the machine."""
import json
import os
import statistics
import subprocess
import sys
import time
from pathlib import Path

HOME = Path(__file__).resolve().parents[3]
JAVA = f"{os.environ['JAVA_HOME']}/bin/java" if os.environ.get("JAVA_HOME") else "java"


class MeasurementError(Exception):
    pass


def run(*command, codes=(0,), **options):
    """Returns the output of a command, which must exit with one of these codes."""
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, **options)
    if done.returncode not in codes:
        raise MeasurementError(f"`{' '.join(done.args)}` exited with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def elapsed(action, *arguments, **options):
    begin = time.monotonic()
    action(*arguments, **options)
    return time.monotonic() - begin


def spread(values, digits):
    return f"{min(values):.{digits}f} / **{statistics.median(values):.{digits}f}** / {max(values):.{digits}f}"


def table(head, *rows):
    return "\n".join(f"| {' | '.join(row)} |" for row in (head, ["---"] * len(head), *rows))


COMMIT = run("git", "-C", HOME, "describe", "--always", "--dirty", "--abbrev=8", "--exclude=*").strip()


class Results:
    def __init__(self, folder, runs, keeps_labs, quiet_seconds):
        self.folder, self.runs, self.keeps_labs, self.quiet_seconds = folder, runs, keeps_labs, quiet_seconds
        self.used = []
        folder.mkdir(parents=True, exist_ok=True)

    def file(self, name):
        return self.folder / f"{name}.json"

    def save(self, name, value, begin):
        """Stores a measurement that began at that monotonic time. An interruption leaves no partial file."""
        record = {"commit": COMMIT, "load": os.getloadavg()[0], "seconds": time.monotonic() - begin, "value": value}
        partial = self.folder / "partial"
        partial.write_text(json.dumps(record) + "\n")
        partial.replace(self.file(name))
        print(f"{time.strftime('%T')} {self.file(name)}: {record['seconds']:.0f} s", file=sys.stderr)

    def read(self, name):
        self.used.append(json.loads(self.file(name).read_text()))
        return self.used[-1]["value"]

    def take(self, name, measure):
        """Returns a measurement, and takes it first unless it is stored."""
        if not self.file(name).exists():
            begin = time.monotonic()
            self.save(name, measure(), begin)
        return self.read(name)

    def describe(self):
        commits = ", ".join(sorted({f"`{record['commit']}`" for record in self.used}))
        loads = [record["load"] for record in self.used]
        minutes = sum(record["seconds"] for record in self.used) / 60
        return (f"Commit {commits}; runs: {self.runs}; {minutes:.1f} minutes; "
                f"load {min(loads):.1f} to {max(loads):.1f}, including the measurement's own.")
