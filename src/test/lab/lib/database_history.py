"""Judges what `record-agent` and `database-client` have recorded. Times are in nanoseconds; nothing here reads a file."""
import itertools
import math
from collections import Counter, namedtuple
from dataclasses import dataclass

Attempt = namedtuple("Attempt", "begin end subject result")
SECOND = 1_000_000_000
OPERATIONS = ("start", "stop", "promote", "demote")
SUCCESS, RUNNING_PROMOTED = 0, 8
# A changed plan may repeat a pre-notification. More than this many of the same in a row are a loop.
MAX_IN_A_ROW = 3


@dataclass
class Call:
    node: str
    resource: str
    action: str
    targets: list
    begin: int
    end: float = math.inf
    code: int | None = None

    @property
    def failed(self):
        return self.code not in ((None, SUCCESS, RUNNING_PROMOTED) if self.action == "monitor" else (None, SUCCESS))


def read_attempts(lines):
    """Returns the attempts in the order of their end."""
    found = (Attempt(int(begin), int(end), subject, result) for begin, end, subject, result in map(str.split, lines))
    return sorted(found, key=lambda attempt: attempt.end)


def read_calls(lines, power_losses):
    """Returns the calls in the order of their begin. A power loss (time, node) ends its node's calls, and is a call `off`."""
    calls, running = [], {}
    for time, node, process, resource, action, code, *targets in map(str.split, lines):
        if code == "begin":
            running[node, process, resource] = Call(node, resource, action, targets, int(time))
            calls.append(running[node, process, resource])
        else:
            call = running.pop((node, process, resource))
            call.end, call.code = int(time), int(code)
    for time, node in power_losses:
        for call in calls:
            if call.node == node and call.begin < time < call.end:
                call.end = time
        calls.append(Call(node, "db", "off", [], time, time, SUCCESS))
    return sorted(calls, key=lambda call: call.begin)


def last_change(calls, node, time):
    """Returns the last call before that time that changed the node's database or found it failed, or None."""
    changes = [call for call in calls if (call.node, call.resource) == (node, "db")
               and (call.action in (*OPERATIONS, "off") and call.begin < time
                    or call.action == "monitor" and call.failed and call.end < time)]
    return changes[-1] if changes else None


def is_healthy(calls, node, time):
    call = last_change(calls, node, time)
    return call is not None and call.action in ("start", "promote", "demote") and call.end <= time and call.code == SUCCESS


def early_addresses(calls, since):
    """Yields a problem for each start of the address on a node whose promotion had not succeeded yet."""
    for start in calls:
        if start.begin >= since and (start.resource, start.action) == ("address", "start"):
            call = last_change(calls, start.node, start.begin)
            if not (call and call.action == "promote" and call.end <= start.begin and call.code == SUCCESS):
                yield f"the address started on {start.node} before a promotion there had ended"


def disorderly_promotions(calls, since):
    """Yields a problem for each promotion of an ordered clone that failed, or began during another one."""
    promotions = [call for call in calls if call.begin >= since and (call.resource, call.action) == ("db", "promote")]
    for earlier, later in itertools.combinations(promotions, 2):
        if later.begin < earlier.end:
            yield f"{later.node} was promoted during the promotion of {earlier.node}"
    yield from (f"the promotion of {call.node} failed" for call in promotions if call.failed)


def missing_notifications(calls, since):
    """Yields a problem for each healthy instance that was not notified before or after an operation."""
    step = [call for call in calls if call.begin >= since and call.resource == "db"]
    restarted = {call.node for call in step if call.action in ("start", "stop", "off")}
    for operation in (call for call in step if call.action in OPERATIONS and call.code is not None):
        for node in sorted({call.node for call in calls}):
            told = [call for call in step if call.node == node and operation.node in call.targets]
            before = any(call.action == f"pre-{operation.action}" and call.end <= operation.begin for call in told)
            after = any(call.action == f"post-{operation.action}" and call.begin >= operation.end for call in told)
            # Starts and stops of one transition run in any order, so they are not announced to each other.
            concurrent = operation.action in ("start", "stop") and node in restarted
            if not before and not concurrent and is_healthy(calls, node, operation.begin):
                yield f"{node} got no pre-{operation.action} for {operation.node}"
            if not after and not (concurrent and node != operation.node) and is_healthy(calls, node, operation.end):
                yield f"{node} got no post-{operation.action} for {operation.node}"


def repetitions(calls, since):
    """Returns, for each node and notification, how often it was sent in a row without its operation in between."""
    row, longest = Counter(), Counter()
    for call in calls:
        if call.begin < since or call.resource != "db":
            continue
        if call.action in OPERATIONS:
            row = Counter({key: count for key, count in row.items() if not key[1].endswith(f"-{call.action}")})
        elif call.action.startswith(("pre-", "post-")):
            row[call.node, call.action] += 1
            longest |= row
    return longest


def looping_notifications(calls, since):
    for (node, action), count in repetitions(calls, since).items():
        if count > MAX_IN_A_ROW:
            yield f"{node} got {action} {count} times in a row"


def two_primaries(roles, since):
    """Yields a problem if a server was writable while another one was writable both before and afterwards."""
    roles = [sample for sample in roles if sample.end >= since]
    writable = [sample for sample in roles if sample.result == "writable"]
    for node in sorted({sample.subject for sample in writable}):
        own = [sample for sample in roles if sample.subject == node]
        for is_writable, samples in itertools.groupby(own, lambda sample: sample.result == "writable"):
            samples = list(samples)
            others = {other.subject for other in writable if is_writable and other.subject != node
                      and samples[0].end <= other.begin and other.end <= samples[-1].begin}
            for other in sorted(others):
                yield f"{' and '.join(sorted([node, other]))} were writable at the same time"


def judge_stray(
    roles: list[Attempt], calls: list[Call], since: int, node: str, deadline: int
) -> tuple[list[Attempt], list[str]]:
    """Judges a server that the step itself has promoted. The cluster must end it by the deadline, and lead no client there.

    Returns the samples without that server's until its end, and the problems.
    """
    own = [call for call in calls if call.node == node and call.begin >= since]
    end = min((call.end for call in own if call.resource == "db" and call.action in ("demote", "stop")
               and call.code == SUCCESS), default=math.inf)
    problems = []
    if end > deadline:
        problems.append(f"the stray primary on {node} was not stopped in time")
    if any((call.resource, call.action) == ("address", "start") for call in own):
        problems.append(f"the address has led to the stray primary on {node}")
    return [sample for sample in roles if sample.subject != node or sample.begin > min(end, deadline)], problems


def time_without_writes(writes, since):
    """Adds up the gaps between acknowledged writes in which a write failed, or that lasted more than a second."""
    total, last, failed = 0, since, False
    for write in writes:
        if write.end < since:
            continue
        if write.result != "ok":
            failed = failed or write.begin >= last
            continue
        if failed or write.end - last > SECOND:
            total += write.end - last
        last, failed = write.end, False
    return total
