"""Keeps None from meaning "all the money", "all rows" or "no limit", which is how the API reads a missing member."""

from __future__ import annotations

from collections.abc import Mapping

from .errors import LedgerError

# The members whose absence means everything or no limit. Each may be None only beside one of the members that say it instead.
_DECISIVE: dict[str, tuple[str, ...]] = {
    "amount": ("postings",),
    "postings": ("amount", "payoutIds", "transactionId"),
    "balance": ("atLeast", "atMost"),
    "atLeast": ("balance",),
    "atMost": ("balance",),
    **dict.fromkeys(("overdraft", "ceiling", "expiresAt", "assert", "screening", "types", "from", "through", "overlapSeconds"), ()),
}
# These parameters only say where a list goes on, or in which form. Without a value they are left out.
PAGING = frozenset({"cursor", "after", "limit", "order", "format", "depth", "balanceDays"})


def check_body(path: str, body: object) -> None:
    """Refuses None for a member whose absence means everything or no limit."""
    route = path.partition("?")[0]
    if route.endswith("/adjust") and isinstance(body, Mapping):  # There None is how to say that the hold never expires.
        body = {name: value for name, value in body.items() if name != "expiresAt"}
    if not route.endswith("/metadata"):  # Its names are the caller's own.
        _check_members(body)


def _check_members(value: object) -> None:
    if isinstance(value, list | tuple):
        for item in value:
            _check_members(item)
    elif isinstance(value, Mapping):
        for name, member in value.items():
            if member is None and name in _DECISIVE and all(value.get(other) is None for other in _DECISIVE[name]):
                raise refusal(name, "is None")
            if name != "metadata":
                _check_members(member)


def refusal(field: str, state: str) -> LedgerError:
    """Returns the error for a member or a filter that has no value."""
    detail = f"{field} {state}: give it a value, or leave it out if you mean everything or no limit"
    return LedgerError({"code": "invalid_request", "field": field, "detail": detail})
