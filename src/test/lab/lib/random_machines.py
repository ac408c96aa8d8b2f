"""The lab's machines as random rounds control and observe them. No query starts a process."""
import ctypes
import glob
import os
import re
import socket
import subprocess
import time

LAB, RUN = os.environ["LAB"], os.environ["LAB_RUN"]
NODES = [f"{os.environ['LAB_NODE_PREFIX']}{i + 1}" for i in range(int(os.environ["LAB_NODES"]))]
HEARTBEAT_PORT, METRICS_PORT = 7800, 9664
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


def lab(*command):
    """Runs a function of `nodes.sh`, and returns the completed process."""
    script = '. "$LAB/lib/settings.sh"; . "$LAB/lib/nodes.sh"; set -e; "$@"'
    return subprocess.run(["bash", "-c", script, "lab", *map(str, command)], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def must(*command):
    result = lab(*command)
    if result.returncode != 0:
        raise RuntimeError(f"`{' '.join(map(str, command))}` failed: {result.stdout.strip()}")


def read(path, offset=0):
    """Returns the text of a file, or nothing if it does not exist. A negative offset counts from the end."""
    try:
        with open(path, "rb") as file:
            if offset:
                file.seek(offset if offset > 0 else max(0, os.fstat(file.fileno()).st_size + offset))
            return file.read().decode(errors="replace")
    except OSError:
        return ""


def rows(path, since, offset=0):
    """Returns the words of each complete line that begins with a time of at least `since`, in nanoseconds."""
    lines = read(path, offset).split("\n")[:-1]
    return [words for words in map(str.split, lines) if words and words[0].isdigit() and int(words[0]) >= since]


def wait_until(condition, seconds):
    """Returns the first true value of the condition, or its last value after that time."""
    end = time.monotonic() + seconds
    while not (value := condition()) and time.monotonic() < end:
        time.sleep(0.2)
    return value


def active():
    """Returns node and process id of the server that answered the client in the last half second, or None."""
    answers = [words[2:] for words in rows(os.environ["ANSWERS"], time.time_ns() - 500_000_000, -4000) if len(words) == 4]
    return tuple(answers[-1]) if answers else None


def agent_calls(since):
    """Returns the recent records of the service's agent: time, node, instance, action, `begin` or `end CODE`."""
    return rows(os.environ["TRACE"], since, -20_000)


def is_fence_agent_running():
    return any(read(path) == "fence_lab\n" for path in glob.glob("/proc/[0-9]*/comm"))


class Machine:
    """A node until it loses power. Afterwards it has no files and no processes, and changes have no effect."""

    def __init__(self, name):
        self.name = name
        self.first = read(f"{RUN}/nodes/{name}/pid").strip()
        self.root = f"/proc/{self.first}/root"

    def has_power(self):
        # another process may get the id of process 1 after a power loss
        return read(f"/proc/{self.first}/cmdline").endswith(f"node-init\0{self.name}\0") and self.has("/run/lab/booted")

    def has(self, path):
        return os.path.exists(self.root + path)

    def run(self, *command):
        if self.has_power():
            subprocess.run(["nsenter", "-t", self.first, "--mount", "--pid", "--", *command], stderr=subprocess.DEVNULL)

    def signal(self, name, pid):
        self.run("bash", "-c", 'kill -s "$0" "$1"', name, pid)

    def is_running(self, pid):
        return bool(pid) and self.has(f"/proc/{pid}")

    def daemon(self):
        """Returns the process id of the daemon in the node, or None."""
        pid = read(f"{self.root}/run/lab/daemon.pid").strip()
        return pid if self.is_running(pid) else None

    def listens(self, port):
        tables = read(f"/proc/{self.first}/net/tcp6") + read(f"/proc/{self.first}/net/tcp")
        return re.search(f":{port:04X} 0+:0000 0A ", tables) is not None

    def has_address(self, address):
        return f"-- {address}\n" in read(f"/proc/{self.first}/net/fib_trie")

    def metrics(self):
        """Returns name, labels and value of each metric of the daemon; none if it does not answer."""
        try:
            with self.create_socket() as connection:
                connection.settimeout(5)
                connection.connect(("127.0.0.1", METRICS_PORT))
                connection.sendall(b"GET /metrics HTTP/1.0\r\n\r\n")
                text = connection.makefile().read()
        except OSError:
            return []
        return [(name, dict(re.findall(r'(\w+)="([^"]*)"', labels)), float(value))
                for name, labels, value in re.findall(r"^((?:drover|ha_cluster)_\w+)(\{.*\})? (\S+)$", text, re.MULTILINE)]

    def create_socket(self):
        """Returns a socket in the node's network, which only this thread enters for that."""
        with open("/proc/thread-self/ns/net") as own, open(f"/proc/{self.first}/ns/net") as other:
            if LIBC.setns(other.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"cannot enter the network of `{self.name}`")
            try:
                return socket.socket()
            finally:
                LIBC.setns(own.fileno(), CLONE_NEWNET)
