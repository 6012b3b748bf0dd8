"""Divides an amount without losing a minor unit."""

from collections.abc import Sequence

from .errors import LedgerError


def split(total: int, weights: Sequence[int]) -> list[int]:
    """Divides a total of minor units in proportion to the weights.

    The shares add up to the total exactly: each is rounded down, and the units that are left go to the shares that
    rounding has cut most, the earlier one first. For example, split(100, [1, 1, 1]) is [34, 33, 33]. Weights are whole
    numbers, so write 97.5 % and 2.5 % as 975 and 25.
    """
    if not _is_whole(total):
        raise LedgerError({"code": "invalid_request", "field": "total", "detail": "total must be an int of minor units, from 0 on"})
    if not all(_is_whole(weight) for weight in weights) or not any(weights):
        detail = "weights must be of type int and not negative, and at least one must be above 0"
        raise LedgerError({"code": "invalid_request", "field": "weights", "detail": detail})
    whole = sum(weights)
    shares = [total * weight // whole for weight in weights]
    most_cut = sorted(range(len(weights)), key=lambda i: -(total * weights[i] % whole))
    for i in most_cut[: total - sum(shares)]:
        shares[i] += 1
    return shares


def _is_whole(value: object) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and value >= 0
