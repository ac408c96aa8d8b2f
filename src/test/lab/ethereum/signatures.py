"""The signatures that the proxy records, and the conditions under which Ethereum punishes two of them."""

from dataclasses import dataclass
from enum import Enum


class Kind(str, Enum):
    BLOCK = "block"
    VOTE = "vote"
    AGGREGATE = "aggregate"


@dataclass(frozen=True)
class Signature:
    """A signed message. BLS is deterministic, so a key's signatures are equal exactly if its messages are."""

    kind: Kind
    key: int
    slot: int
    value: str
    source_epoch: int = 0
    target_epoch: int = 0

    def surrounds(self, other: "Signature") -> bool:
        return self.source_epoch < other.source_epoch and other.target_epoch < self.target_epoch


def find_conflict(one: Signature, other: Signature) -> str | None:
    """Describes the offence that two signatures prove, if any. `run` tests these examples.

    >>> block = Signature(Kind.BLOCK, 1, 40, "a")
    >>> find_conflict(block, Signature(Kind.BLOCK, 1, 40, "b"))
    'two blocks for slot 40'
    >>> find_conflict(block, block)
    >>> find_conflict(block, Signature(Kind.BLOCK, 1, 41, "b"))
    >>> vote = Signature(Kind.VOTE, 1, 40, "c", 4, 5)
    >>> find_conflict(block, vote)
    >>> find_conflict(vote, Signature(Kind.VOTE, 1, 43, "d", 4, 5))
    'two votes for epoch 5'
    >>> find_conflict(vote, Signature(Kind.VOTE, 2, 43, "d", 4, 5))
    >>> find_conflict(vote, Signature(Kind.VOTE, 1, 48, "d", 4, 6))
    >>> wider = Signature(Kind.VOTE, 1, 48, "d", 3, 6)
    >>> find_conflict(vote, wider)
    'a surround vote in the epochs 5 and 6'
    >>> find_conflict(wider, vote)
    'a surround vote in the epochs 6 and 5'
    """
    if one.key != other.key or one.kind != other.kind or one.value == other.value:
        return None
    if one.kind == Kind.BLOCK and one.slot == other.slot:
        return f"two blocks for slot {one.slot}"
    if one.kind == Kind.VOTE and one.target_epoch == other.target_epoch:
        return f"two votes for epoch {one.target_epoch}"
    if one.surrounds(other) or other.surrounds(one):
        return f"a surround vote in the epochs {one.target_epoch} and {other.target_epoch}"
    return None
