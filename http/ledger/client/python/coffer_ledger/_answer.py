"""Tells the ledger's answers from those of others, and what each means for a retry."""

from __future__ import annotations

import json
import ssl
from dataclasses import dataclass

from ._transport import Response

# Names the entry of the cluster's log that a response reflects.
INDEX_HEADER = "Coffer-Index"


@dataclass(frozen=True)
class Answer:
    """The whole body of a response of the ledger. Its value is the decoded JSON, or the text, or else the bytes."""

    body: bytes
    value: object


@dataclass
class Failure:
    """Says why an attempt has failed."""

    problem: dict[str, object]
    retryable: bool  # Another attempt may succeed.
    maybe_applied: bool  # The attempt may have taken effect.
    is_of_node: bool = False  # This node will fail again, but another may answer.
    final: bool = False  # No attempt with this key has succeeded.
    retry_after: float = 0
    cause: Exception | None = None


def read(response: Response) -> Answer | Failure:
    """Reads the response to an attempt."""
    has_index = INDEX_HEADER in response.headers
    if response.status >= 300:
        failure = _refusal(response.status, _members(response.body), has_index)
        seconds = response.headers.get("Retry-After", "")
        if response.status == 429 and seconds.isdecimal():
            failure.retry_after = float(seconds)
        return failure
    if not has_index and not _looks_like_the_ledger(_members(response.body)):
        return _foreign(response.status)
    media = response.headers.get("Content-Type", "")
    try:
        if media.startswith("application/json"):
            return Answer(response.body, json.loads(response.body))
        if not response.body or media.startswith("text/") or "xml" in media:
            return Answer(response.body, response.body.decode("utf-8-sig"))
    except ValueError as cut:
        return unanswered(cut)
    return Answer(response.body, response.body)


def unanswered(cause: Exception) -> Failure:
    """Returns the failure of an attempt that got no whole response."""
    problem: dict[str, object] = {"code": "unavailable", "detail": f"no node has answered: {cause}"}
    is_untrusted = isinstance(cause, ssl.SSLCertVerificationError)  # Then nothing was sent.
    return Failure(problem, retryable=True, maybe_applied=not is_untrusted, is_of_node=is_untrusted, cause=cause)


def _members(body: bytes) -> dict[str, object]:
    """Returns the members of a JSON object, and none for any other body."""
    try:
        value = json.loads(body)
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}


def _looks_like_the_ledger(members: dict[str, object]) -> bool:
    """Recognizes the most common answers behind a proxy that drops INDEX_HEADER."""
    return any(name in members for name in ("createdAt", "items", "results", "openapi"))


def _refusal(status: int, members: dict[str, object], is_from_log: bool) -> Failure:
    """An error response of the ledger has a code, and repeats its status."""
    code = members.get("code")
    if not isinstance(code, str) or members.get("status") != status:
        return _foreign(status)
    return Failure(
        members,
        retryable=code in ("unavailable", "outcome_unknown") or status == 429,
        # The node may have failed after the write. Its other failures say themselves that nothing has happened.
        maybe_applied=code == "outcome_unknown" or status == 500,
        final=_is_final(status, is_from_log),
    )


def _is_final(status: int, is_from_log: bool) -> bool:
    """Tells whether a refusal by the ledger shows that no attempt with its key has succeeded.

    A malformed call is refused every time. Any other refusal must come from the log, which looks at the key first.
    The checks of the API key and of its rate come before that.
    """
    return status == 400 or (is_from_log and status < 500 and status not in (401, 403, 429))


def _foreign(status: int) -> Failure:
    """A response that is not the ledger's comes from a proxy, which cannot know what the node has done."""
    is_refusal = 300 <= status < 500 and status != 408
    detail = f"an answer with status {status} is not the ledger's: check the URL, its https, and any proxy"
    problem: dict[str, object] = {"code": "unexpected_answer", "detail": detail, "status": status}
    return Failure(problem, retryable=True, maybe_applied=not is_refusal, is_of_node=is_refusal and status != 429)
