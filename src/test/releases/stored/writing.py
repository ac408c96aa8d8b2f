"""Lets a release write a data directory, a backup and recordings, through its own commands."""

import re
import shutil
import time
from contextlib import suppress
from pathlib import Path

from . import archive, own_rules
from .cluster import INPUT, NODES, Cluster
from .program import Failure

DISKS = "disks.tar.xz"
BACKUP = "backup.tar.gz"

# A release takes a snapshot after each new cluster file, or else after 30 entries; see `build`.
MAX_CHANGES_PER_SNAPSHOT = 40

# A recording is written up to three seconds after its decision.
RECORDING_DELAY_SECONDS = 4


def write(cluster: Cluster, kind: str, target: Path) -> None:
    """Writes the data of a cluster whose own rules are of one kind, `policy` or `copy`.

    Each step must move, start or stop a service, so that the loss of what it stores would be noticed.
    """
    cluster.start(*NODES)
    cluster.wait_for_leader()
    shutil.copy(INPUT / "cluster.yaml", cluster.folder)
    cluster.run("config", "apply", "cluster.yaml")
    placement = {"banned": "a", "moved": "a", "by-attribute": "a", "web": "b", "queue": "a", "report": "a"}
    _await(cluster, placement)

    cluster.run("resource", "ban", "banned", "a")
    cluster.run("attribute", "set", "c", "tier", "fast")
    placement |= {"banned": "b", "by-attribute": "c"}
    _await(cluster, placement)

    # The copy is read from the snapshot, and the policy from the log, if the release takes no further snapshot.
    if kind == "policy":
        _cause_snapshot(cluster)
    _apply_rules(cluster, kind)
    placement |= {"web": "c", "queue": "b", "helper": "c"}
    del placement["report"]
    _await(cluster, placement)
    if kind == "copy":
        _cause_snapshot(cluster)

    cluster.lose("c")
    _await(cluster, {"banned": "b", "moved": "a", "by-attribute": "a", "web": "a", "queue": "b"})
    cluster.start("c")
    _await(cluster, placement)

    cluster.run("resource", "move", "moved", "b")
    _await(cluster, placement | {"moved": "b"})
    _end_log_with_override(cluster)
    _save(cluster, target)


def _await(cluster: Cluster, placement: dict[str, str]) -> None:
    expected = sorted(f"{resource}.{node}" for resource, node in placement.items())
    cluster.wait_until(f"only {expected} run", lambda: cluster.services() == expected)


def _apply_rules(cluster: Cluster, kind: str) -> None:
    create = own_rules.create_policy if kind == "policy" else own_rules.create_copy
    create(cluster.program, cluster.folder / kind)
    # The rules keep the report down, which needs `--force` where a release previews that.
    cluster.run("policy", "apply", kind, *(["--force"] if cluster.program.has_policies else []))


def _read_snapshots(cluster: Cluster) -> bytes:
    content = b""
    for file in sorted((cluster.folder / "data/a").rglob("snapshot.*")):
        if re.fullmatch(r"snapshot\.\d+_\d+", file.name):
            # The daemon deletes old snapshots.
            with suppress(FileNotFoundError):
                content += file.read_bytes()
    return content


def _cause_snapshot(cluster: Cluster) -> None:
    before = _read_snapshots(cluster)
    text = (INPUT / "cluster.yaml").read_text()
    for number in range(MAX_CHANGES_PER_SNAPSHOT):
        (cluster.folder / "cluster.yaml").write_text(text.replace("score: 100}", f"score: {101 + number}}}", 1))
        cluster.run("config", "apply", "cluster.yaml")
        time.sleep(0.3)
        if _read_snapshots(cluster) != before:
            return
    raise Failure(f"found no new snapshot after {MAX_CHANGES_PER_SNAPSHOT} cluster files")


def _end_log_with_override(cluster: Cluster) -> None:
    """Ensures that an override is only in the log, however often the release takes snapshots."""
    for value in ("only-in-the-log-1", "only-in-the-log-2"):
        cluster.run("attribute", "set", "a", "note", value)
        time.sleep(RECORDING_DELAY_SECONDS)
        if value.encode() not in _read_snapshots(cluster):
            return
    raise Failure("found every override in a snapshot, expected the last one only in the log")


def _save(cluster: Cluster, target: Path) -> None:
    target.mkdir(parents=True)
    if cluster.program.has_backups:
        cluster.run("cluster", "backup", BACKUP)
        shutil.copyfile(cluster.folder / BACKUP, target / BACKUP)
    cluster.kill(*NODES)
    archive.save(cluster, target / DISKS)
