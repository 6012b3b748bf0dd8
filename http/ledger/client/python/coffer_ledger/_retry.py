"""Retries a call on the nodes of a cluster until its outcome is known."""

from __future__ import annotations

import http.client
import random
import threading
import time
from collections.abc import Sequence
from dataclasses import dataclass

from ._answer import Answer, Failure, read, unanswered
from ._transport import Node
from .errors import LedgerError

# How long one attempt waits for a node. The node itself gives up on a write after ten seconds.
ATTEMPT_SECONDS = 15.0
FIRST_PAUSE_SECONDS = 0.02
MAX_PAUSE_SECONDS = 1.0
# How many keys of unknown outcomes a client remembers.
MAX_DOUBTS = 10_000
# The duration of these reads grows with the ledger, so a long wait does not mean that the node is down.
REPORTS = ("/balance", "/trial-balance", "/income-statement", "/journal")


@dataclass(frozen=True)
class Call:
    """One call, which all of its attempts share. The key is the idempotency key, and a read has none."""

    method: str
    path: str
    timeout: float
    body: bytes | None = None
    key: str | None = None
    dry_run: bool = False


class Cluster:
    """Sends calls to one cluster. Threads may share it."""

    def __init__(self, nodes: Sequence[Node], api_key: str) -> None:
        self._nodes = nodes
        self._authorization = f"Bearer {api_key}"
        self._lock = threading.Lock()
        self._current = 0
        self._doubts: dict[str, None] = {}  # the keys of the calls that have ended with outcome_unknown, oldest first

    def send(self, call: Call) -> Answer:
        """Makes a call.

        If it or an earlier call with its key may have taken effect, only a final refusal keeps its code, and any other
        failure becomes outcome_unknown.
        """
        outcome = self._try_nodes(call)
        key = None if call.dry_run else call.key
        if isinstance(outcome, Answer):
            self._end_doubt(key)
            return outcome
        if outcome.final:
            self._end_doubt(key)
        elif key is not None and (outcome.maybe_applied or key in self._doubts):
            outcome.problem["code"] = "outcome_unknown"
            self._remember_doubt(key)
        raise LedgerError(outcome.problem, call.key, outcome.final) from outcome.cause

    def close(self) -> None:
        """Closes the idle connections."""
        for node in self._nodes:
            node.close()

    def _end_doubt(self, key: str | None) -> None:
        if key is not None:
            with self._lock:
                self._doubts.pop(key, None)

    def _remember_doubt(self, key: str) -> None:
        with self._lock:
            self._doubts[key] = None
            if len(self._doubts) > MAX_DOUBTS:
                del self._doubts[next(iter(self._doubts))]

    def _try_nodes(self, call: Call) -> Answer | Failure:
        """Tries one node after another, until an attempt succeeds or the ledger refuses the call.

        It gives up when the timeout ends, or when every node has a fault that no retry would mend.
        """
        deadline = time.monotonic() + call.timeout
        faulty: set[Node] = set()
        maybe_applied = False
        pause = FIRST_PAUSE_SECONDS
        while True:
            current = self._current
            node = self._nodes[current % len(self._nodes)]
            outcome = self._attempt(node, call, deadline - time.monotonic(), maybe_applied or call.key in self._doubts)
            if isinstance(outcome, Answer):
                return outcome
            maybe_applied = maybe_applied or outcome.maybe_applied
            outcome.maybe_applied = maybe_applied
            if not outcome.retryable:
                return outcome
            # The client moves on even if this caller's time is up, so that the next caller does not wait for the same node.
            with self._lock:
                self._current = max(self._current, current + 1)
            if outcome.is_of_node:
                faulty.add(node)
            wait = max(random.uniform(pause / 2, pause), outcome.retry_after)
            if len(faulty) == len(self._nodes) or time.monotonic() + wait >= deadline:
                return outcome
            time.sleep(wait)
            pause = min(2 * pause, MAX_PAUSE_SECONDS)

    def _attempt(self, node: Node, call: Call, left: float, is_in_doubt: bool) -> Answer | Failure:
        headers = {"Authorization": self._authorization}
        if call.key is not None:
            headers["Idempotency-Key"] = call.key
            headers["Content-Type"] = "application/json"
        if call.key is not None and not call.dry_run and is_in_doubt:
            headers["Coffer-Repeat"] = "true"  # An earlier attempt that is still on its way then cannot overturn a refusal.
        may_take_long = call.key is None and (len(self._nodes) == 1 or call.path.startswith(REPORTS))
        timeout = left if may_take_long else min(left, ATTEMPT_SECONDS)
        try:
            return read(node.send(call.method, call.path, headers, call.body, timeout))
        except (OSError, http.client.HTTPException) as cause:
            return unanswered(cause)
