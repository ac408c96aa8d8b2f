"""Passes blocks and votes to a beacon node in place of the chain's own network, on time or late."""

import sys
import threading
import time
from collections import deque
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import NamedTuple

BLOCKS = "/eth/v1/beacon/blocks"
TIMEOUT_SECONDS = 120


class Message(NamedTuple):
    path: str
    body: bytes


class BeaconNode:
    """A beacon node on loopback. It lacks as many of the newest blocks as `lag_file` says, and all later messages."""

    def __init__(self, port: int, lag_file: Path) -> None:
        self._port = port
        self._lag_file = lag_file
        self._pending: deque[Message] = deque()
        threading.Thread(target=self._deliver_forever, daemon=True).start()

    def send(self, method: str, message: Message) -> HTTPConnection:
        """Sends a request at once. The caller reads the response, and closes the connection."""
        connection = HTTPConnection("127.0.0.1", self._port, timeout=TIMEOUT_SECONDS)
        headers = {"Content-Type": "application/json"} if message.body else {}
        connection.request(method, message.path, message.body or None, headers)
        return connection

    def enqueue(self, message: Message) -> None:
        self._pending.append(message)

    def lag(self) -> int:
        return int(self._lag_file.read_text())

    def missing_blocks(self) -> int:
        return sum(message.path == BLOCKS for message in self._pending.copy())

    def _deliver_forever(self) -> None:
        while True:
            if self._pending and (self._pending[0].path != BLOCKS or self.missing_blocks() > self.lag()):
                self._deliver_next()
            else:
                time.sleep(0.2)

    def _deliver_next(self) -> None:
        try:
            with closing(self.send("POST", self._pending[0])) as connection:
                connection.getresponse().read()
            self._pending.popleft()
        except (OSError, HTTPException) as error:
            print(f"the beacon node on port {self._port} did not answer: {error}", file=sys.stderr)
            time.sleep(1)
