"""Runs a command with `--watch`, and reads its reports."""
import re
import subprocess
from pathlib import Path

from results import MeasurementError


class WatchedCommand:
    def __init__(self, command, **options):
        self.process = subprocess.Popen([*command, "--watch"], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **options)

    def __enter__(self):
        self.read()
        return self

    def __exit__(self, *failure):
        self.process.terminate()
        self.process.wait()

    def read(self):
        """Waits for the next report, and returns its lines."""
        lines = []
        for line in self.process.stdout:
            if line.startswith("Watching for changes"):
                return lines
            lines.append(line.rstrip("\n"))
        raise MeasurementError("the watching command has ended:\n" + "\n".join(lines))

    def read_result(self):
        """Waits for the next report, which must not be an error."""
        lines = self.read()
        if any(line.startswith("error:") for line in lines):
            raise MeasurementError("the watching command has failed:\n" + "\n".join(lines))

    def resident_megabytes(self):
        return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1]) // 1024


def save(file, text):
    """Saves a file by a rename, as many editors do."""
    temporary = file.with_name(".saving")
    temporary.write_text(text)
    temporary.replace(file)
