"""Lists the commands that the section `commands` of `release` times, and writes the files that they name."""
import itertools
import shutil
from dataclasses import dataclass
from pathlib import Path

from cluster_shapes import MEMBERS, Shape
from results import MeasurementError, run

SCENARIO = """\
scenario: power-loss
cluster: cluster.yaml
steps:
  - when: [{loses-power: node1}]
  - when: [{comes-up: node1}]
"""
FEATURE = """\
Feature: Each member can lose power

  Background:
    Given the cluster in "cluster.yaml"
"""
POWER_LOSS = """
  Scenario: {node} loses power
    When node "{node}" loses power
    Then node "{node}" was fenced
"""
POLICY = "policy"
POLICY_SCORES = itertools.count(101)


@dataclass(frozen=True)
class Command:
    line: str
    is_live: bool = False
    undo: str = ""  # returns the cluster to its former state; only a command that changes it has one
    exit_codes: tuple[int, ...] = (0,)
    new_options: str = ""  # the previous release lacks them, and runs the line alone

    @property
    def label(self) -> str:
        return f"{'live' if self.is_live else 'offline'} `{' '.join(self.words(is_current=True))}`"

    def words(self, is_current: bool) -> list[str]:
        return self.line.split() + (self.new_options.split() if is_current else [])


def live(line: str, undo: str = "", exit_codes: tuple[int, ...] = (0,)) -> Command:
    return Command(line, True, undo, exit_codes)


WITH_FINDINGS = (0, 1)
COMMANDS = (
    Command("--version"),
    Command("simulate cluster.yaml"),
    Command("simulate scenario.yaml"),
    Command("test power-loss.feature"),
    Command("why app0 cluster.yaml"),
    Command("inspect facts Placed cluster.yaml"),
    Command("cluster verify cluster.yaml", exit_codes=WITH_FINDINGS),
    Command("config convert cluster.yaml"),
    Command("resource create extra ocf:bench:service -f cluster.yaml"),
    Command("resource move mail0 node2 -f cluster.yaml"),
    Command("resource disable mail0 --safe -f cluster.yaml"),
    Command(f"rules check {POLICY}"),
    Command("explore cluster.yaml --time-limit=3h", exit_codes=WITH_FINDINGS),
    live("status"),
    live("status --full"),
    live("status --check", exit_codes=WITH_FINDINGS),
    live("events"),
    live("history"),
    live("why app0"),
    live("inspect facts Placed"),
    live("cluster verify", exit_codes=WITH_FINDINGS),
    live("config show"),
    live("config diff changed.yaml"),
    live("cluster backup backup.tar.gz"),
    live("config apply changed.yaml", undo="config apply cluster.yaml"),
    live("resource create extra ocf:bench:service", undo="resource delete extra"),
    live("resource disable mail0", undo="resource enable mail0"),
    live("resource move mail0 node2", undo="resource move mail0 node1"),
    live("resource switchover db0-clone --watch-for=1s", undo="resource clear db0-clone"),
    live("node standby node3", undo="node unstandby node3"),
    live(f"policy apply {POLICY}", undo="policy apply --built-in"),
    Command(f"policy apply {POLICY}", is_live=True, undo="policy apply --built-in", new_options="--force --time-limit=0"),
)


def edited(file: Path, text: str, old: str, new: str) -> str:
    if old not in text:
        raise MeasurementError(f"`{file.name}` does not contain `{old}`; hint: choose another edit")
    return text.replace(old, new, 1)


def write_inputs(folder: Path, shape: Shape, command: Command, drover: Path) -> None:
    """Writes the files for a command anew, because an earlier one may have changed them."""
    cluster = folder / "cluster.yaml"
    cluster.write_text(shape.to_yaml())
    (folder / "changed.yaml").write_text(edited(cluster, cluster.read_text(), "score: 50", "score: 51"))
    (folder / "scenario.yaml").write_text(SCENARIO)
    (folder / "power-loss.feature").write_text(FEATURE + "".join(POWER_LOSS.format(node=node) for node in MEMBERS))
    (folder / "backup.tar.gz").unlink(missing_ok=True)
    if command.line.endswith(POLICY):
        write_policy(folder / POLICY, drover)


def write_policy(policy: Path, drover: Path) -> None:
    """Writes the policy of `drover policy init` with a new score, so that no cache has it."""
    shutil.rmtree(policy, ignore_errors=True)
    run(drover, "policy", "init", policy)
    file = policy / "3-score/fast-disk.drl"
    file.write_text(edited(file, file.read_text(), "Score(100)", f"Score({next(POLICY_SCORES)})"))
