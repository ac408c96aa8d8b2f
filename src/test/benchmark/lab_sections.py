"""The sections of `release` that run in the lab. Each returns a Markdown table."""
import json
import os
import statistics
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from comparison import CURRENT_RELEASE, Comparison, Release
from results import MeasurementError, Results, run, spread, table

# Scenarios that restart daemons come last, so that the others do not measure a Java that has just started.
SCENARIOS = ("flap", "kill", "standby", "off", "cut", "split", "cold")
STACKS = ("drover", "pacemaker", "keepalived")
IDLE_COSTS = {"megabytes": "memory (PSS), MB", "seconds_per_hour": "processor seconds per hour", "status_ms": "the status command, ms"}
WARM_UP_SECONDS = 180
# All three wait 3 s for a lost node, because Patroni's loop and retries do not fit into less.
DATABASE_TIMEOUTS = {"drover": "node_timeout=3s", "pacemaker": "token=3000", "patroni": "ttl=3"}
EARLY_KILLS = 10


def lab(results, stack, options, *arguments):
    """Yields the results of a lab as they arrive. Its exit code says nothing here, because a bad verdict is a result."""
    command = ["src/test/lab/run", "--stack", stack, *map(str, arguments), *["--keep"] * results.keeps_labs]
    for option in options:
        command += ["--option", option]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        for line in process.stdout:
            if line.startswith("skipped:"):
                raise MeasurementError(line.strip())
            if line.startswith("{"):
                yield json.loads(line)


def train_checkout() -> None:
    """Creates the class archives that the daemons of a package have."""
    run("./drover", "--version", env=dict(os.environ, DROVER_TRAINING="full"))


def report(rows):
    return run("src/test/lab/report", "/dev/stdin", input="\n".join(map(json.dumps, rows))) + list_problems(rows)


def list_problems(rows):
    problems = (f"\n- {row['stack']}, {row.get('scenario') or row['step']}: {row['verdict']}"
                for row in rows if row["verdict"] != "ok")
    return "".join(dict.fromkeys(problems))


def failover(nodes, results):
    """Takes one cluster of each stack through all missing runs. Only Pacemaker's pair needs a fencing delay."""
    train_checkout()
    scenarios = [scenario for scenario in SCENARIOS if scenario != "split" or nodes > 2]
    rows = []
    for stack in STACKS:
        options = ["flap_watch=8"] + ["fencing_delay=15s"] * (nodes == 2 and stack == "pacemaker")
        wanted = {f"{stack}-{scenario}-{number + 1}": scenario for scenario in scenarios for number in range(results.runs)}
        # A lab ends after a run from which its cluster does not recover.
        while missing := [name for name in wanted if not results.file(name).exists()]:
            begin, names = time.monotonic(), iter(missing)
            for row in lab(results, stack, options, "--nodes", nodes, "--runs", 1, "--scenario", ",".join(map(wanted.get, missing))):
                results.save(next(names), row, begin)
                begin = time.monotonic()
            if not results.file(missing[0]).exists():
                raise MeasurementError(f"the lab ended before `{missing[0]}`")
        rows += map(results.read, wanted)
    return report(rows)


def idle_node(results: Results) -> str:
    """Measures an idle pair of each stack. They run at the same time, because they hardly use the processor."""
    def measure_stack(stack: str) -> list[dict[str, int]]:
        options = [f"quiet={WARM_UP_SECONDS}"] + [f"from={CURRENT_RELEASE.home}"] * (stack == "drover")
        rows = list(lab(results, stack, options, "--runs", results.runs, "--scenario", "idle"))
        if len(rows) < results.runs or list_problems(rows):
            raise MeasurementError(f"the pair of `{stack}` has not stayed idle{list_problems(rows)}")
        return [row["idle_cost"] for row in rows]

    def measure() -> list[list[dict[str, int]]]:
        CURRENT_RELEASE.install()
        with ThreadPoolExecutor() as threads:
            return list(threads.map(measure_stack, STACKS))

    stacks = results.take("all", measure)
    lines = ((label, *(spread([cost[key] for cost in costs], 0) for costs in stacks)) for key, label in IDLE_COSTS.items())
    return table(("the active node of an idle pair", *STACKS), *lines)


def outages(scenarios, results, comparison):
    """Lets both releases take turns. Each run has a new cluster of three nodes, which has been quiet for a while."""
    def measure(release):
        release.install()
        quiet = 0 if scenarios == ("cold",) else results.quiet_seconds
        options = [f"from={release.home}", f"quiet={quiet}", "replay=off"]
        rows = list(lab(results, "drover", options, "--nodes", 3, "--runs", 1, "--scenario", ",".join(scenarios)))
        if len(rows) < len(scenarios) or any(row["outage_ms"] is None for row in rows):
            raise MeasurementError(f"the service of {release.name} has not returned in each scenario{list_problems(rows)}")
        return {row["scenario"]: row for row in rows}

    rounds = comparison.take_rounds(results, measure)
    lines = ((name, *comparison.cells(rounds, 0, lambda rows: rows[name]["outage_ms"])) for name in scenarios)
    problems = list_problems(row for releases in rounds for rows in releases.values() for row in rows.values())
    times = table(("outage in ms, three nodes", *comparison.columns()), *lines)
    if scenarios == ("cold",):
        return f"{times}\n{problems}"
    return f"{times}\n\n{idle_memory(rounds, scenarios[0], comparison)}\n{problems}"


def early_kills(results: Results, comparison: Comparison) -> str:
    """Kills the service several times right after the daemons' start. Each run counts with the median of its outages."""
    def measure(release: Release) -> float:
        release.install()
        options = [f"from={release.home}", "replay=off"]
        rows = list(lab(results, "drover", options, "--nodes", 3, "--runs", EARLY_KILLS, "--scenario", "kill"))
        if len(rows) < EARLY_KILLS or list_problems(rows):
            raise MeasurementError(f"the service of {release.name} has not returned after each kill{list_problems(rows)}")
        return statistics.median(row["outage_ms"] for row in rows)

    return comparison.table("outage in ms, three nodes", "kill, right after the start", comparison.take_rounds(results, measure), 0)


def idle_memory(rounds, scenario, comparison):
    """Returns a table of the daemons' memory at the end of the quiet time."""
    def cells(combine):
        return comparison.cells(rounds, 0, lambda rows: combine(rows[scenario]["idle_megabytes"]))

    return table(("private memory of an idle daemon, MB", *comparison.columns()),
                 ("the largest of three members", *cells(max)), ("their mean", *cells(statistics.mean)))


def postgresql_pair(results: Results) -> str:
    """Takes the PostgreSQL starter's pair and Patroni through the same steps, each in one cluster."""
    steps = (["switchover", "kill"] * results.runs + ["off", "return"] * results.runs)[:-1]

    def measure(stack: str, name: str) -> list[dict[str, object]]:
        # Drover promotes no standby that has not become eligible yet.
        wait = "ready:" if stack == "drover" else ""
        only = ":".join(step if step == "return" else wait + step for step in steps)
        rows = lab(results, stack, [f"only={only}", DATABASE_TIMEOUTS[stack]], "--database", name, "--runs", 1)
        return [{**row, "database": "postgresql"} for row in rows if row["step"] in steps or row["verdict"] != "ok"]

    train_checkout()
    databases = {"drover": "postgresql-pair-alone", "patroni": "postgresql"}
    return report([step for stack, name in databases.items() for step in results.take(stack, partial(measure, stack, name))])


def database(name, results):
    """Lets the stacks take turns. Each run needs a new cluster, because the first start is measured."""
    def measure(stack):
        steps = list(lab(results, stack, ["steps=timed", DATABASE_TIMEOUTS[stack]], "--database", name, "--runs", 1))
        if not steps or steps[-1]["step"] != "off" and steps[-1]["verdict"] == "ok":
            raise MeasurementError(f"the lab of `{stack}` ended before its last step")
        return steps

    train_checkout()
    stacks = [stack for stack in DATABASE_TIMEOUTS if stack != "patroni" or name == "postgresql"]
    return report([step for number in range(results.runs) for stack in stacks
                   for step in results.take(f"{stack}-{number + 1}", lambda: measure(stack))])
