"""Installs this checkout and the previous release side by side, and lets them take turns."""
import os
import re
import shutil
import statistics
import subprocess
from pathlib import Path

from results import HOME, MeasurementError, run, spread, table

# The lab's nodes cannot see the directory for temporary files.
FOLDER = HOME / "target/installed"
RELEASES = {version: commit for version, commit in re.findall(r"([\d.]+)=(\w+)", (HOME / "src/test/releases/releases.sh").read_text())}
CURRENT = "this checkout"
# what the packages contain, by its path in a built checkout; an earlier release may lack a file
INSTALLED = {"target/drover.jar": "drover.jar", "target/lib": "lib", "packaging/launcher.sh": "lib/launcher.sh",
             "packaging/training.sh": "lib/training.sh", "packaging/drover": "drover",
             "rules": "rules", "scenarios": "scenarios", "features": "features"}


class Release:
    """A built checkout, and a copy as in the packages. The launcher of a checkout would first search for changed sources."""

    def __init__(self, name, checkout, home):
        self.name, self.checkout, self.home = name, checkout, home
        self.drover = home / "drover"

    def install(self):
        """Copies the program unless the copy is up to date, and creates its class archives as the packages do."""
        stamp = self.home / "installed-from"
        present = [path for path in INSTALLED if (self.checkout / path).exists()]
        sources = run("find", *(self.checkout / path for path in present), "-type", "f", "-printf", "%p %s %T@\n")
        if not stamp.exists() or stamp.read_text() != sources:
            shutil.rmtree(self.home, ignore_errors=True)
            (self.home / "cache").mkdir(parents=True)
            for source in present:
                copy = shutil.copytree if (self.checkout / source).is_dir() else shutil.copy
                copy(self.checkout / source, self.home / INSTALLED[source])
            stamp.write_text(sources)
        run(self.drover, "--version", env=dict(os.environ, DROVER_TRAINING="full"))


CURRENT_RELEASE = Release(CURRENT, HOME, FOLDER / "current")


def build_last_release():
    """Returns a built checkout of the last release in releases.sh."""
    return Path(subprocess.check_output([HOME / "src/test/releases/build-last"], text=True).strip())


class Comparison:
    """This checkout and the previous release."""

    def __init__(self, previous_checkout):
        checkout = previous_checkout or build_last_release()
        if not (checkout / "target/drover.jar").exists():
            raise MeasurementError(f"`{checkout}` is no built checkout; hint: run `{checkout}/drover --version`")
        head = run("git", "-C", checkout, "rev-parse", "HEAD").strip()
        name = next((version for version, commit in RELEASES.items() if head.startswith(commit)), head[:8])
        self.current = CURRENT_RELEASE
        self.previous = Release(name, checkout, FOLDER / "previous")
        self.both = (self.current, self.previous)

    def install(self):
        for release in self.both:
            release.install()

    def in_turn(self, number):
        """Returns both in the order of a round. Neither always goes first."""
        return self.both if number % 2 == 0 else self.both[::-1]

    def take(self, results, name, measure):
        """Returns a stored or new measurement. One with another previous release is not used."""
        return results.take(f"{self.previous.name}-{name}", measure)

    def take_rounds(self, results, measure):
        """Returns a value of each release for each round. A round is stored as a whole, so its values are from the same minutes."""
        return [self.take(results, f"round-{number + 1}", lambda: {release.name: measure(release) for release in self.in_turn(number)})
                for number in range(results.runs)]

    def columns(self):
        return CURRENT, self.previous.name, "ratio"

    def cells(self, rounds, digits, select=lambda value: value):
        """Returns the spread of each release, and the ratio of their medians."""
        current, previous = ([select(values[release.name]) for values in rounds] for release in self.both)
        return spread(current, digits), spread(previous, digits), f"{statistics.median(current) / statistics.median(previous):.2f}"

    def table(self, unit, work, rounds, digits):
        return table((unit, *self.columns()), (work, *self.cells(rounds, digits)))
