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
    "final": (),
}
TAKE_ALL = "give it a value, or leave it out to take all that remains"
# These parameters only say where a list goes on, or in which form. Without a value they are left out.
PAGING = frozenset({"cursor", "after", "limit", "order", "format", "depth", "balanceDays"})


def check_body(path: str, body: object) -> None:
    """Refuses None for a member whose absence means everything or no limit."""
    route = path.partition("?")[0]
    if route.endswith("/adjust") and isinstance(body, Mapping):  # There None is how to say that the hold never expires.
        body = {name: value for name, value in body.items() if name != "expiresAt"}
    if not route.endswith("/metadata"):  # Its names are the caller's own.
        _check_members(body, takes_all=route.endswith(("/capture", "/reverse")))


def _check_members(value: object, *, takes_all: bool = False) -> None:
    if isinstance(value, list | tuple):
        for item in value:
            _check_members(item)
    elif isinstance(value, Mapping):
        for name, member in value.items():
            if member is None and name in _DECISIVE and all(value.get(other) is None for other in _DECISIVE[name]):
                raise refusal(name, "is None", _advice_on(name, takes_all=takes_all))
            if name != "metadata":
                _check_members(member)


def _advice_on(field: str, *, takes_all: bool) -> str:
    if field in ("amount", "postings"):
        return TAKE_ALL if takes_all else "give it a value"
    if field in ("assert", "balance", "atLeast", "atMost"):
        return "give it a value, because the balance would not be checked against it"
    if field == "final":
        return "give True to release the rest of the hold, or False to keep it"
    return "give it a value, or leave it out if you do not mean to set it"


def refusal(field: str, state: str, advice: str = "give it a value, or leave it out if you mean no filter") -> LedgerError:
    """Returns the error for a member that has no value. The default advice is that for a filter."""
    detail = f"{field} {state}: {advice}"
    return LedgerError({"code": "invalid_request", "field": field, "detail": detail})
