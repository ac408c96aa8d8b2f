"""Opens stored data with a program, and describes what that program finds and does."""

import gzip
import hashlib
import json
import tarfile
from pathlib import Path

from . import archive
from .cluster import NODES, TIMEOUT_SECONDS, Cluster
from .program import Failure
from .writing import BACKUP, DISKS


def open_data_directories(cluster: Cluster, case: Path) -> str:
    archive.restore(case / DISKS, cluster, "data", "services")
    cluster.start(*NODES)
    cluster.wait_for_leader()
    return _describe_cluster(cluster)


def restore_backup(cluster: Cluster, case: Path) -> str:
    """Rebuilds the cluster while its services keep running, so the result is that of the data directories."""
    archive.restore(case / DISKS, cluster, "services")
    cluster.start(*NODES)
    cluster.wait_for_leader()
    cluster.run("cluster", "restore", str(case / BACKUP))
    return _describe_cluster(cluster)


def replay_recording(cluster: Cluster, case: Path) -> str:
    """Replays the decision that has fenced a node."""
    archive.restore(case / DISKS, cluster, "data")
    result = json.loads(cluster.run("simulate", "--output-as=json", str(_find_fencing(cluster.folder / "data/a/recordings"))))
    return _section("Changes", sorted(_describe_change(change) for change in result["changes"]))


def _find_fencing(recordings: Path) -> Path:
    for file in sorted(recordings.glob("*.recording.gz")):
        summary = json.loads(gzip.decompress(file.read_bytes()).splitlines()[1])
        if any(change["text"].startswith("fence") for change in summary["changes"]):
            return file
    raise Failure(f"{recordings} has no recording of a fencing")


def _describe_change(change: dict[str, object]) -> str:
    words = [str(change["change"]), str(change.get("resource") or change["node"])]
    words += [f"{key} {change[key]}" for key in ("from", "to") if key in change]
    return " ".join(words) + (" (blocked)" if change.get("blocked") else "")


def _describe_cluster(cluster: Cluster) -> str:
    text = _describe_actions(cluster, "As stored") + _describe_content(cluster)
    cluster.run("node", "standby", "b")
    text += _describe_actions(cluster, "After the standby of b")
    cluster.lose("c")
    return text + _describe_actions(cluster, "After the loss of c")


def _describe_actions(cluster: Cluster, title: str) -> str:
    """Waits until the cluster has settled. Independent actions have no order, so they are sorted."""
    cluster.wait_for_monitors()
    cluster.run("cluster", "wait", f"{TIMEOUT_SECONDS}s")
    actions = sorted(call for call in cluster.calls() if not call.startswith("monitor "))
    cluster.forget_calls()
    return _section(title, [*actions, "running: " + " ".join(cluster.services())])


def _describe_content(cluster: Cluster) -> str:
    """A backup has the configuration, the overrides and the rules as they are stored."""
    cluster.run("cluster", "backup", "content.tar.gz")
    files: dict[str, str] = {}
    with tarfile.open(cluster.folder / "content.tar.gz") as backup:
        for member in backup:
            content = backup.extractfile(member)
            if content is not None:
                files[member.name.partition("/")[2]] = content.read().decode()
    rules = {name: text for name, text in sorted(files.items()) if name.startswith("rules/")}
    return (
        _section("Configuration", [f"SHA-256 {_digest(files['cluster.yaml'])}"])
        + _section("Overrides", sorted(line for line in files["changes.yaml"].splitlines() if line.startswith("- ")))
        + _section("Rules", [f"{len(rules)} files, SHA-256 {_digest(json.dumps(rules))}"])
    )


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _section(title: str, lines: list[str]) -> str:
    return f"{title}:\n" + "".join(f"  {line}\n" for line in lines)
