"""The builds of Drover, and what differs between them."""

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parent.parent
PROJECT = SCRIPTS.parents[2]

Version = tuple[int, ...]


class Failure(Exception):
    """A step has failed. The message is for people."""


def parse_version(text: str) -> Version:
    return tuple(int(part) for part in text.split("."))


def list_releases() -> list[str]:
    """Returns the versions in releases.sh, the oldest first."""
    return re.findall(r"([\d.]+)=[0-9a-f]+", (SCRIPTS / "releases.sh").read_text())


@dataclass(frozen=True)
class Program:
    """A built checkout. `release` is None for the checkout that contains this file."""

    checkout: Path
    release: str | None

    @staticmethod
    def of_release(release: str) -> "Program":
        built = subprocess.run([SCRIPTS / "build", release], stdout=subprocess.PIPE, text=True, check=False)
        if built.returncode != 0:
            raise Failure(f"release {release} cannot be built; see the messages above")
        return Program(Path(built.stdout.strip()), release)

    @staticmethod
    def of_project() -> "Program":
        program = Program(PROJECT, None)
        if subprocess.run([program.launcher, "--version"], stdout=subprocess.DEVNULL, check=False).returncode != 0:
            raise Failure("this checkout cannot be built; see the messages above")
        return program

    @property
    def launcher(self) -> Path:
        return self.checkout / "drover"

    def is_at_least(self, release: str) -> bool:
        return self.release is None or parse_version(self.release) >= parse_version(release)

    @property
    def has_backups(self) -> bool:
        return self.is_at_least("0.2.0")

    @property
    def has_metrics(self) -> bool:
        return self.is_at_least("0.2.0")

    @property
    def has_policies(self) -> bool:
        return self.is_at_least("0.3.0")

    @property
    def has_recordings(self) -> bool:
        return self.is_at_least("0.3.0")

    @property
    def accepts_former_names(self) -> bool:
        """Whether new rules may use the names of 0.1.0."""
        return not self.is_at_least("0.8.0")

    @property
    def worker_word(self) -> str:
        """The command that runs a worker node, which also names the option of `cluster init`."""
        return "worker" if self.is_at_least("0.7.0") else "agent"

    @property
    def output_option(self) -> str:
        return "--output-dir" if self.is_at_least("0.7.0") else "--output"
