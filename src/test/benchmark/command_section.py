"""The section `commands` of `release`: the processor time of each main command with both releases, in one table.

A live command also costs the three daemons time. That is counted while it runs, and after a change until they are quiet again.
"""
import contextlib
import os
import re
import statistics
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from pathlib import Path
from typing import TypedDict

import cluster_shapes
from comparison import Comparison, Release
from loopback_cluster import PORT, PORTS_PER_CLUSTER, clusters
from results import Results, elapsed, run, table
from service_cluster import ServiceCluster, answering_checks, install_agents
from size_sections import processor_seconds
from timed_commands import COMMANDS, Command, write_inputs

SIZES = (5, 50)
CHECKED_PORT = PORT + PORTS_PER_CLUSTER - 1


class Cost(TypedDict):
    command: float
    daemons: float
    elapsed: float


Round = dict[str, Cost]  # by the name of the release


@dataclass(frozen=True)
class Selection:
    """The rows and columns to measure. A pattern is searched in the label of a row."""

    only: re.Pattern[str] | None
    skipped: re.Pattern[str] | None
    sizes: Sequence[int]

    def commands(self) -> list[Command]:
        return [command for command in COMMANDS
                if (not self.only or self.only.search(command.label)) and not (self.skipped and self.skipped.search(command.label))]


class Bench(contextlib.ExitStack):
    """Runs commands on a number of services. The clusters start with the first live one."""

    def __init__(self, comparison: Comparison, services: int) -> None:
        super().__init__()
        self.comparison = comparison
        self.shape = cluster_shapes.sites(services, CHECKED_PORT)

    @cached_property
    def clusters(self) -> dict[str, ServiceCluster]:
        self.enter_context(answering_checks(CHECKED_PORT))
        return self.enter_context(clusters(self.comparison.both, len(cluster_shapes.MEMBERS), partial(ServiceCluster, self.shape)))

    def measure_round(self, command: Command, number: int) -> Round:
        measure = self.measure_live if command.is_live else self.measure_offline
        return {release.name: measure(command, release) for release in self.comparison.in_turn(number)}

    def measure_offline(self, command: Command, release: Release) -> Cost:
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            install_agents(folder)
            write_inputs(folder, self.shape, command, release.drover)
            environment = dict(os.environ, OCF_ROOT=str(folder / "ocf"), XDG_CACHE_HOME=str(folder / "cache"))
            before = processor_seconds()
            seconds = elapsed(run, release.drover, *command.line.split(), codes=command.exit_codes, cwd=folder, env=environment)
            return Cost(command=processor_seconds() - before, daemons=0, elapsed=seconds)

    def measure_live(self, command: Command, release: Release) -> Cost:
        cluster = self.clusters[release.name]
        write_inputs(cluster.work, self.shape, command, release.drover)
        before, daemons_before = processor_seconds(), cluster.processor_seconds_with_children()
        seconds = elapsed(cluster.drover, *command.words(release is self.comparison.current), codes=command.exit_codes)
        if command.undo:
            cluster.await_quiet()
        cost = Cost(command=processor_seconds() - before, daemons=cluster.processor_seconds_with_children() - daemons_before, elapsed=seconds)
        if command.undo:
            cluster.drover(*command.undo.split())
            cluster.await_quiet()
        return cost


def median_cost(rounds: Sequence[Round], release: Release) -> Cost:
    costs = [each[release.name] for each in rounds]
    return Cost(command=statistics.median(cost["command"] for cost in costs),
                daemons=statistics.median(cost["daemons"] for cost in costs),
                elapsed=statistics.median(cost["elapsed"] for cost in costs))


def cells(command: Command, rounds: Sequence[Round], comparison: Comparison) -> tuple[str, ...]:
    def describe(cost: Cost) -> str:
        return f"{cost['command']:.2f} + {cost['daemons']:.2f}" if command.is_live else f"{cost['command']:.2f}"

    current, previous = (median_cost(rounds, release) for release in comparison.both)
    ratio = (current["command"] + current["daemons"]) / (previous["command"] + previous["daemons"])
    return describe(current), describe(previous), f"{ratio:.2f}", f"{current['elapsed']:.1f}"


def commands(selection: Selection, results: Results, comparison: Comparison) -> str:
    comparison.install()
    head = ["median processor seconds, of the command + of all daemons"]
    rows = {command: [command.label] for command in selection.commands()}
    for services in selection.sizes:
        head += [f"{services} services: {comparison.current.name}", comparison.previous.name, "ratio", "elapsed seconds"]
        with Bench(comparison, services) as bench:
            for command, row in rows.items():
                name = re.sub(r"\W+", "-", f"{services} {command.label}")
                rounds = [comparison.take(results, f"{name}round-{number + 1}", partial(bench.measure_round, command, number))
                          for number in range(results.runs)]
                row += cells(command, rounds, comparison)
    return table(head, *rows.values())
