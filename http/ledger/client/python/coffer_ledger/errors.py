"""The error that every call raises."""

from __future__ import annotations

from collections.abc import Mapping


class LedgerError(Exception):
    """Says why a call failed.

    The code comes from the API, such as insufficient_funds, or is unavailable if no node has answered. The call has
    changed nothing unless the code is outcome_unknown: then repeat it with idempotency_key.

    Attributes:
        code: Names the cause. Programs can rely on it.
        detail: Says the cause in words.
        status: The HTTP status, or 0 if there was no response.
        problem: All members of the error response, such as field, account and available.
        idempotency_key: That of a write.
        final: The ledger itself has refused the call, so no earlier call with the same key and body has taken effect
            either. Repeat an unknown outcome until it succeeds or its error is final.
        last_event_id: With the code history_diverged, the last event that the ledger has before the one that it lacks.
    """

    def __init__(self, problem: Mapping[str, object], idempotency_key: str | None = None, final: bool = False) -> None:
        super().__init__(problem, idempotency_key, final)  # With these, the error can be pickled, as task queues do.
        status = problem.get("status")
        self.code: str = str(problem["code"])
        self.detail: str = str(problem.get("detail", ""))
        self.status: int = status if isinstance(status, int) else 0
        self.problem: Mapping[str, object] = problem
        self.idempotency_key: str | None = idempotency_key
        self.final: bool = final
        self.last_event_id: str | None = str(problem["lastEventId"]) if "lastEventId" in problem else None

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"
