"""The faults and operator actions of random rounds, and the nodes that each allows to be fenced."""
import contextlib
import os
import random
import time

from random_machines import HEARTBEAT_PORT, METRICS_PORT, NODES, Machine, agent_calls, lab, must, read, wait_until

# `restart` and `boot` of `grace-periods` in seconds, less a heartbeat interval and the error of the lab's measurement
RESTART_TIMEOUT, BOOT_TIMEOUT = 4.3, 19
SLOW_START = 15  # seconds; longer than the restart of a daemon, and shorter than the timeout of the start
EXIT_TIMEOUT = 60  # seconds


class Fault:
    """A fault that begins `at` seconds into its round. `run` causes it and ends it."""

    weight = 2
    durations = (0.5, 5)
    stops_daemon = False  # a daemon exits or is suspended
    may_fail_start = False  # a resource or a fencing device may be unable to start
    cable = None  # the links that it disturbs: `service`, `cluster` or `all`

    def __init__(self, draws, name, node, other):
        self.name, self.node, self.other = name, node, other
        self.at = round(draws.uniform(0, 3), 1)
        self.seconds = round(draws.uniform(*self.durations), 1)
        self.notes = []
        self.draw(draws)

    def draw(self, draws):
        """Draws further parameters."""

    def fenceable(self, others):
        """Returns the nodes for whose fencing this fault is a cause, given the other faults of its round."""
        return set()

    def overlaps(self, other, margin):
        return self.at < other.at + other.seconds + margin and other.at < self.at + self.seconds + margin

    def describe(self):
        return f"at {self.at} s " + self.text.format(**vars(self)) + "".join(f" ({note})" for note in self.notes)

    def command(self, *words):
        """Runs an operator's command, which may fail during other faults."""
        if lab("stack", *words).returncode != 0:
            self.notes.append(f"`{words[0]}` failed")


class PowerLoss(Fault):
    text = "{node} loses power for {seconds} s"
    weight = 3
    stops_daemon = True

    def run(self):
        must("power", "off", self.node)
        time.sleep(self.seconds)
        must("power", "on", self.node)

    def fenceable(self, others):
        return {self.node}


class DaemonExit(Fault):
    """A fault after which a daemon starts again. It is a cause for fencing only if the daemon returns too late."""

    stops_daemon = True
    closed = absent = 0  # seconds until the new daemon has opened its first port, and until it has started

    def replace_daemon(self, machine, signal, meanwhile=lambda: None):
        pid = machine.daemon()
        if not pid:
            self.notes.append("no daemon was running")
            return
        begin = time.monotonic()
        with self.marker(machine, f"hold.{self.name}"):
            machine.signal(signal, pid)
            end = begin + EXIT_TIMEOUT
            while machine.is_running(pid):
                if time.monotonic() > end:
                    raise TimeoutError(f"the daemon of {machine.name} did not exit within {EXIT_TIMEOUT} s")
                if signal != "KILL" and machine.listens(HEARTBEAT_PORT):
                    begin = time.monotonic()
                time.sleep(0.2)
            meanwhile()
        wait_until(lambda: machine.listens(HEARTBEAT_PORT) or not machine.has_power(), BOOT_TIMEOUT)
        self.closed = time.monotonic() - begin
        wait_until(lambda: machine.listens(METRICS_PORT) or not machine.has_power(), BOOT_TIMEOUT)
        self.absent = time.monotonic() - begin
        self.notes.append(f"port open after {self.closed:.1f} s, started after {self.absent:.1f} s" if machine.has_power()
                          else f"without power after {self.absent:.1f} s")

    @staticmethod
    @contextlib.contextmanager
    def marker(machine, name):
        """Creates a file for the stack's `start` or `systemctl`, and removes it afterwards."""
        path = f"{machine.root}/run/lab/{name}"
        with contextlib.suppress(OSError):  # the machine may lose its power at any time
            open(path, "w").close()
        try:
            yield
        finally:
            with contextlib.suppress(OSError):
                os.remove(path)

    def fenceable(self, others):
        # the timeouts count from the last heartbeat
        paused = sum(other.seconds for other in others
                     if isinstance(other, Pause) and other.node == self.node and other.at <= self.at and other.overlaps(self, 1))
        return {self.node} if self.closed + paused > RESTART_TIMEOUT or self.absent + paused > BOOT_TIMEOUT else set()


class Kill(DaemonExit):
    text = "the daemon of {node} is killed, and restarted after {seconds} s"
    weight = 3

    def draw(self, draws):
        self.seconds = draws.choice([0, 0, 1, 1, 7])

    def run(self):
        self.replace_daemon(Machine(self.node), "KILL", lambda: time.sleep(self.seconds))


class Wipe(DaemonExit):
    text = "the daemon of {node} is killed, and its log is deleted"
    weight = 1
    durations = (0, 0)

    def run(self):
        machine = Machine(self.node)
        self.replace_daemon(machine, "KILL", lambda: machine.run("rm", "-rf", "/var/lib/drover/log"))

    def fenceable(self, others):
        return {self.node} if len(NODES) == 2 else super().fenceable(others)


class Restart(DaemonExit):
    text = "the daemon of {node} is restarted as by systemctl"
    durations = (0, 0)

    def run(self):
        machine = Machine(self.node)
        with self.marker(machine, "restarting"):
            self.replace_daemon(machine, "TERM")


class Shutdown(DaemonExit):
    text = "the daemon of {node} is shut down for {seconds} s"

    def run(self):
        self.replace_daemon(Machine(self.node), "TERM", lambda: time.sleep(self.seconds))

    def fenceable(self, others):
        if len(NODES) == 2 and any(isinstance(other, DaemonExit) and other.node == self.node for other in others):
            return {self.node}  # a member of a pair is fenced if it loses its daemon during a shutdown
        # without a leader that records the shutdown, the daemon is simply missing
        is_disturbed = any(other.stops_daemon or other.fenceable([]) for other in others)
        return super().fenceable(others) if is_disturbed else set()


class SlowStart(DaemonExit):
    text = "the service is killed, its next start is slow, the daemon there is killed, and the service is moved"
    durations = (0, 0)
    may_fail_start = True

    def run(self):
        since = time.time_ns()
        with open(os.environ["START_DELAY"], "w") as file:
            file.write(f"{SLOW_START}\n")
        kill_service()
        calls = wait_until(lambda: [call for call in agent_calls(since) if call[3:5] == ["start", "delayed"]], 8)
        with contextlib.suppress(FileNotFoundError):
            os.remove(os.environ["START_DELAY"])
        if not calls:
            self.notes.append("no start began")
            return
        self.node, agent = calls[0][1], calls[0][5]
        self.notes.append(f"on {self.node}")
        machine = Machine(self.node)
        self.replace_daemon(machine, "KILL")
        self.command("move", next(node for node in [self.other, *NODES] if node != self.node))
        wait_until(lambda: not machine.is_running(agent), SLOW_START)


class Pause(Fault):
    text = "the daemon of {node} is suspended for {seconds} s"
    stops_daemon = True

    def run(self):
        machine = Machine(self.node)
        if pid := machine.daemon():
            machine.signal("STOP", pid)
            time.sleep(self.seconds)
            machine.signal("CONT", pid)


class LinkFault(Fault):
    """A fault of the network. That of one link is a cause for fencing only together with one of the other link."""

    cables = ["all"]

    def draw(self, draws):
        self.cable = draws.choice(self.cables)
        self.links = "both links" if self.cable == "all" else f"the {self.cable} link"

    def affected(self):
        """Returns the nodes that may be fenced if both links have this fault."""
        return {self.node, self.other}

    def fenceable(self, others):
        if self.cable == "all":
            return self.affected()
        # replication needs up to three seconds to find a link again
        second = [other for other in others if other.cable not in (None, self.cable) and self.overlaps(other, 3)]
        return self.affected() if second else set()

    def drop(self, *directions, percent=100):
        for senders, receivers in directions:
            must("link", "drop", self.name, ",".join(senders), ",".join(receivers), self.cable, percent)
        time.sleep(self.seconds)
        must("link", "pass", self.name)

    def rest(self):
        return [node for node in NODES if node != self.node]


class Cut(LinkFault):
    text = "{node} is disconnected from {links} for {seconds} s"
    weight = 4
    cables = ["service", "cluster", "all"]

    def draw(self, draws):
        super().draw(draws)
        self.may_fail_start = self.cable != "cluster"

    def run(self):
        must("link", "cut", self.node, self.cable)
        time.sleep(self.seconds)
        must("link", "restore", self.node, self.cable)

    def affected(self):
        # a node that still reaches the power switch may fence its partner
        return set(NODES) if len(NODES) == 2 and self.cable == "cluster" else {self.node}


class OneWay(LinkFault):
    text = "packets from {node} to {other} are dropped on {links} for {seconds} s"
    weight = 3
    cables = ["service", "cluster", "all"]

    def run(self):
        self.drop(([self.node], [self.other]))


class Partition(LinkFault):
    text = "{node} reaches only the client and the power switch for {seconds} s"

    def run(self):
        self.drop(([self.node], self.rest()), (self.rest(), [self.node]))

    def affected(self):
        return set(NODES) if len(NODES) == 2 else {self.node}


class PacketLoss(LinkFault):
    text = "{node} loses {percent} % of its packets on {links} for {seconds} s"
    durations = (3, 7)
    cables = ["service", "cluster", "all", "all"]

    def draw(self, draws):
        super().draw(draws)
        self.percent = draws.choice([10, 30])

    def run(self):
        self.drop(([self.node], self.rest()), (self.rest(), [self.node]), percent=self.percent)

    def affected(self):
        return set(NODES)  # as the leader it may lose any other node


class Jam(Fault):
    text = "the power switch is jammed for {seconds} s"
    durations = (3, 7)
    may_fail_start = True

    def run(self):
        must("power", "jam")
        time.sleep(self.seconds)
        must("power", "free")


def kill_service():
    for machine in map(Machine, NODES):
        if pid := read(f"{machine.root}/run/once-once.pid").strip():
            machine.signal("KILL", pid)


class ServiceKill(Fault):
    text = "the service is killed"
    durations = (0, 0)
    may_fail_start = True

    def run(self):
        kill_service()


class Move(Fault):
    text = "the service is moved to {other}"
    durations = (0, 0)

    def run(self):
        self.command("move", self.other)


class Standby(Fault):
    text = "{node} is in standby for {seconds} s"
    durations = (0.5, 3)

    def run(self):
        self.command("standby", self.node)
        time.sleep(self.seconds)
        self.command("unstandby", self.node)


class Cleanup(Fault):
    text = "the service is cleaned up"
    weight = 1
    durations = (0, 0)

    def run(self):
        self.command("cleanup", "service")


KINDS = [PowerLoss, Kill, Wipe, Restart, Shutdown, SlowStart, Pause, Cut, OneWay, Partition, PacketLoss, Jam, ServiceKill,
         Move, Standby, Cleanup]


def destroys_all_logs(kinds):
    """Returns whether the state may be lost for good: a member of a pair that has continued alone has the only log."""
    return len(NODES) == 2 and Wipe in kinds and any(kind in (PowerLoss, Shutdown) or issubclass(kind, LinkFault) for kind in kinds)


def draw_round(seed, number, active_node, leader):
    """Returns the faults of a round. They depend only on the arguments, and most aim at the active node or the leader."""
    draws = random.Random(f"{seed} {number}")
    count = draws.choice([1, 2, 2, 3, 3])
    while True:
        kinds = draws.choices(KINDS, [kind.weight for kind in KINDS], k=count)
        if all(kinds.count(kind) < 2 for kind in (Wipe, SlowStart, Jam)) and not destroys_all_logs(kinds):
            break
    faults = []
    for index, kind in enumerate(kinds):
        node = draws.choice([active_node, leader, draws.choice(NODES)])
        other = draws.choice([name for name in NODES if name != node])
        faults.append(kind(draws, f"fault{index}", node, other))
    first = min(fault.at for fault in faults)
    for fault in faults:
        fault.at = round(fault.at - first, 1)
    return sorted(faults, key=lambda fault: fault.at)
