"""Sums and reports, with the members of the API."""

from typing import TypedDict

from .models import AccountType


class Sum(TypedDict):
    """The sum of the accounts of one type and currency. Its balance is positive on their normal side."""

    currency: str
    type: AccountType
    accounts: int
    balance: int
    held: int


class _TrialRow(TypedDict):
    name: str
    type: AccountType
    currency: str
    opening: int
    debits: int
    credits: int
    closing: int


class TrialRow(_TrialRow, total=False):
    """One account of a trial balance. Debits are positive."""

    balanceDays: int  # only if the query asks for it


class TrialTotal(TypedDict):
    """The sums of a trial balance in one currency."""

    currency: str
    debits: int
    credits: int


class TrialBalance(TypedDict):
    """The movements of all accounts in a period."""

    items: list[TrialRow]
    totals: list[TrialTotal]


class Figure(TypedDict):
    """One account of a financial statement. Its amount is positive on the account's normal side."""

    name: str
    type: AccountType
    currency: str
    amount: int


class IncomeTotal(TypedDict):
    """The sums of an income statement in one currency."""

    currency: str
    revenue: int
    expenses: int
    result: int


class BalanceTotal(TypedDict):
    """The sums of a balance sheet in one currency. The assets are the sum of the other four."""

    currency: str
    assets: int
    liabilities: int
    equity: int
    retained: int
    result: int


_Period = TypedDict("_Period", {"from": str})


class IncomeStatement(_Period):
    """The revenue and the expenses of a period."""

    to: str
    items: list[Figure]
    totals: list[IncomeTotal]


class BalanceSheet(_Period):
    """The assets, the liabilities and the equity at the end of a day."""

    date: str
    items: list[Figure]
    totals: list[BalanceTotal]
