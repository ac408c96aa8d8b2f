"""Saves and restores the disks of a cluster: its data directories, and the files that stand for running services."""

import gzip
import tarfile
from pathlib import Path

from .cluster import Cluster
from .program import Failure

# Each start of a daemon writes the agents' tools again, with the paths of its machine.
TOOLS = "agents"


def save(cluster: Cluster, file: Path) -> None:
    with tarfile.open(file, "w:xz") as archive:
        for folder in ("data", "services"):
            for path in sorted((cluster.folder / folder).rglob("*")):
                name = path.relative_to(cluster.folder)
                if TOOLS not in name.parts and (path.is_file() or path.is_dir()):
                    _reject_local_paths(cluster, path)
                    archive.add(path, str(name), recursive=False, filter=_without_owner)


def restore(file: Path, cluster: Cluster, *folders: str) -> None:
    with tarfile.open(file) as archive:
        members = [member for member in archive if Path(member.name).parts[0] in folders]
        archive.extractall(cluster.folder, members)


def _without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry


def _reject_local_paths(cluster: Cluster, path: Path) -> None:
    if path.is_dir():
        return
    content = gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()
    for local in (cluster.folder, cluster.program.checkout):
        if bytes(local) in content:
            raise Failure(f"{path} contains the path {local}, which must not be committed")
