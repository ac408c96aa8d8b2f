"""The sections of `release` that measure single programs. Each returns a Markdown table."""
import contextlib
import itertools
import json
import os
import shutil
import statistics
import sys
import tempfile
from pathlib import Path

from loopback_cluster import clusters
from results import JAVA, MeasurementError, elapsed, run, spread, table
from watched_command import WatchedCommand, save

SCENARIO = "scenarios/validator-pair/active-node-loses-power.yaml"
STATUS = ("status", "status --check")
ENABLE = ("resource enable web",)
SIMULATE = (f"simulate {SCENARIO}",)
COMMANDS = ("--version", "--help", *STATUS, "events", "node unstandby node1", *ENABLE, *SIMULATE)
WARM_UP_ROUNDS = 2  # for the daemon and the file cache
APPLY_ATTEMPTS = 4  # a leader of 0.4.0 can lose its members during a garbage collection


def edited(file, text, old, new):
    if old not in text:
        raise MeasurementError(f"`{file.name}` does not contain `{old}`; hint: choose another edit in {__file__}")
    return text.replace(old, new)


def commands(lines, results, comparison):
    """Runs commands on the only member of a cluster. Both simulate the previous release's copy of the scenario."""
    def time_command(release, line, running):
        environment = running[release.name].environment() if running else None
        codes = (0, 1) if line == "status --check" else (0,)
        return 1000 * elapsed(run, release.drover, *line.split(), codes=codes, env=environment, cwd=comparison.previous.home)

    def measure_round(number, running):
        times = {line: {release.name: time_command(release, line, running) for release in comparison.in_turn(number)} for line in lines}
        return {**times, "java": 1000 * elapsed(run, JAVA, "-version")}

    def measure():
        comparison.install()
        with contextlib.nullcontext() if lines == SIMULATE else clusters(comparison.both, 1) as running:
            return [measure_round(number, running) for number in range(WARM_UP_ROUNDS + results.runs)][WARM_UP_ROUNDS:]

    rounds = comparison.take(results, f"{results.runs}-runs", measure)
    java = [times["java"] for times in rounds]

    def row(line):
        multiple = statistics.median(times[line][comparison.current.name] for times in rounds) / statistics.median(java)
        return f"`drover {line}`", *comparison.cells([times[line] for times in rounds], 0), f"{multiple:.1f}"

    return table(("ms", *comparison.columns(), "multiple of `java -version`"),
                 ("`java -version`", spread(java, 0), "", "", "1.0"), *map(row, lines))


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


def policy_apply(results, comparison):
    """Applies the policy of `drover policy init` to three members, each time with another score. Failed attempts are counted."""
    scores = itertools.count(101)

    def apply(cluster):
        score = next(scores)
        policy = f"policy-{score}"
        cluster.drover("policy", "init", policy)
        file = cluster.work / policy / "3-score/fast-disk.drl"
        file.write_text(edited(file, file.read_text(), "Score(100)", f"Score({score})"))
        try:
            return elapsed(cluster.drover, "policy", "apply", policy)
        finally:
            cluster.await_quiet()

    def apply_until_accepted(cluster):
        for failures in range(APPLY_ATTEMPTS):
            try:
                return {"seconds": apply(cluster), "failures": failures}
            except MeasurementError as failure:
                print(f"release: {failure}", file=sys.stderr)
        raise MeasurementError(f"`policy apply` of {cluster.release.name} failed {APPLY_ATTEMPTS} times in a row")

    def measure():
        comparison.install()
        with clusters(comparison.both, 3) as running:
            return [{release.name: apply_until_accepted(running[release.name]) for release in comparison.in_turn(number)}
                    for number in range(results.runs)]

    rounds = comparison.take(results, f"{results.runs}-runs", measure)
    failed = (str(sum(each[release.name]["failures"] for each in rounds)) for release in comparison.both)
    return table(("`drover policy apply` of one rule, on three members", *comparison.columns()),
                 ("seconds", *comparison.cells(rounds, 1, lambda attempt: attempt["seconds"])),
                 ("failed attempts, which are not timed", *failed, ""))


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
