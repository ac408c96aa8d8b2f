"""The sections of `release` that measure single programs. Each returns a Markdown table."""
import json
import os
import shutil
import statistics
import tempfile
from pathlib import Path

from results import MeasurementError, elapsed, run, spread, table
from timed_commands import edited
from watched_command import WatchedCommand, save

SCENARIO = "scenarios/validator-pair/active-node-loses-power.yaml"


class RuleCopy:
    """A copy of a release's built-in rules with its own cache, so that each edit has to be compiled."""

    def __init__(self, release, work, scenario):
        rules = shutil.copytree(release.home / "rules", work / "rules")
        self.file = rules / "3-score/stickiness.drl"
        self.text = self.file.read_text()
        self.command = [release.drover, "simulate", "--rules", rules, scenario]
        self.options = {"cwd": release.home, "env": dict(os.environ, XDG_CACHE_HOME=str(work / "cache"))}

    def edit(self, number):
        save(self.file, edited(self.file, self.text, "new Stickiness($id, 1)", f"new Stickiness($id, {number + 2})"))


def rule(results, comparison):
    """Measures the time from an edit to the timeline: in a new process of each release, and with `--watch` from its first edit on."""
    def measure():
        comparison.install()
        scenario = comparison.previous.home / SCENARIO
        with tempfile.TemporaryDirectory() as work:
            copies = {release.name: RuleCopy(release, Path(work, release.home.name), scenario) for release in comparison.both}
            watched = RuleCopy(comparison.current, Path(work, "watched"), scenario)
            rounds = []
            with WatchedCommand(watched.command, **watched.options) as watch:
                for number in range(results.runs):
                    times = {}
                    for release in comparison.in_turn(number):
                        copy = copies[release.name]
                        copy.edit(number)
                        times[release.name] = elapsed(run, *copy.command, **copy.options)
                    watched.edit(number)
                    rounds.append({**times, "watched": elapsed(watch.read_result)})
            return rounds

    rounds = comparison.take(results, f"{results.runs}-runs", measure)
    watched, cold = ([times[name] for times in rounds] for name in ("watched", comparison.current.name))
    return table(("seconds after an edit of one rule", *comparison.columns(), "share of a new process"),
                 (f"`drover simulate --rules COPY {SCENARIO}`", *comparison.cells(rounds, 2), ""),
                 ("the same with `--watch`", spread(watched, 2), "", "", f"{statistics.median(watched) / statistics.median(cold):.2f}"))


def time_first_build(release):
    """Builds the last commit of a checkout. Its own build has already downloaded the libraries."""
    with tempfile.TemporaryDirectory() as clone:
        run("git", "clone", "--quiet", "--shared", release.checkout, clone)
        return elapsed(run, "./drover", "--version", cwd=clone)


def first_build(results, comparison):
    return comparison.table("seconds", "the first `./drover --version` in a fresh clone", comparison.take_rounds(results, time_first_build), 0)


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
