"""Parties, screenings and cases, with the members of the API."""

from collections.abc import Sequence
from typing import Literal, TypedDict


class _Who(TypedDict):
    type: Literal["person", "company", "any"]
    name: str


class Who(_Who, total=False):
    """The identity of a party or a payee."""

    birth: str  # a date, a year or a range of years
    identifiers: Sequence[str]  # numbers of documents, BICs and crypto addresses


class NewParty(Who, total=False):
    """Describes the person or company behind some accounts."""

    accounts: Sequence[str]


class _Payment(Who, total=False):
    account: str  # their account number or crypto address
    text: str  # that of the payment


class NewScreening(_Payment, total=False):
    """Asks for the check of a payee or a payer."""

    reference: str  # permanently unique among the ledger's screenings


class Standing(TypedDict):
    """The screening status of a party or a screening."""

    id: str
    status: Literal["clear", "review", "blocked", "rejected"]
    set: int  # identifies the versions of all lists at the last check; 0 while a check is due


class _Party(Standing, Who):
    accounts: list[str]


class Party(_Party, total=False):
    """A stored party with its screening status."""

    caseId: str  # the id of its latest case


class _Screening(Standing, _Payment):
    reference: str | None


class Screening(_Screening, total=False):
    """A stored screening with its status."""

    caseId: str  # the id of its latest case


class Hit(TypedDict):
    """An entry of a list that may match the screened name."""

    list: str
    entry: str
    name: str
    score: int  # up to 100
    why: Sequence[str]


class _Case(TypedDict):
    id: str
    kind: Literal["party", "screening", "payout", "credit", "alert"]
    subject: str  # the id of a screening, a payout or a credit's line
    status: Literal["open", "cleared", "blocked", "rejected", "released", "reported"]
    set: int
    openedAt: str
    hits: list[Hit]


class Case(_Case, total=False):
    """Holds hits for staff to decide on."""

    party: str  # the id of the party, if the kind is party
