"""Accounts, transactions, holds and events, with the members of the API. Amounts are minor units, such as cents."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal, TypedDict

if TYPE_CHECKING:
    from typing_extensions import NotRequired

Limit = int | Literal["unlimited"]
Metadata = dict[str, str]
AccountType = Literal["asset", "liability", "equity", "revenue", "expense"]
AccountStatus = Literal["open", "frozen", "closed"]
# The parameters of a read, as the API names them. A filter that is None or empty is refused.
Query = Mapping[str, str | int | bool | None]


class Options(TypedDict, total=False):
    """The keyword arguments that every call takes."""

    idempotency_key: str | None  # Up to 255 visible ASCII characters. Unless it is given, each write gets a new one.
    dry_run: bool  # Makes a write return the result that it would have, without changing anything.
    timeout: float | None  # How many seconds this call is tried, in place of retry_timeout.


class _NewAccount(TypedDict):
    name: str
    type: AccountType
    currency: str


class NewAccount(_NewAccount, total=False):
    """Asks for an account."""

    overdraft: Limit  # unless given, 0 for a liability, and otherwise unlimited
    ceiling: Limit
    metadata: Metadata


class AccountChange(TypedDict, total=False):
    """Changes the members that are given, and leaves the others as they are."""

    status: AccountStatus
    overdraft: Limit
    ceiling: Limit
    metadata: Metadata  # replaces all pairs


class Account(TypedDict):
    """An account. Its balance is positive on its normal side, such as the debit side of an asset."""

    name: str
    id: str  # identifies the account in receipts and exports
    type: AccountType
    currency: str
    status: AccountStatus
    overdraft: Limit
    ceiling: Limit
    debits: int
    credits: int
    balance: int
    held: int
    available: int
    recalled: "NotRequired[int]"  # the part of available that the bank has taken back
    spendable: "NotRequired[int]"  # the part of available that can be spent; it comes only with recalled
    metadata: Metadata
    createdAt: str | None


class _Posting(TypedDict):
    debit: str
    credit: str
    amount: int


class Posting(_Posting, total=False):
    """Debits one account and credits another."""

    upTo: bool  # only in a new transaction: books as much of the amount as the limits allow


class _Assertion(TypedDict):
    account: str


class Assertion(_Assertion, total=False):
    """Says what the balance of an account must be after a transaction."""

    balance: int
    atLeast: int
    atMost: int


class _Details(TypedDict, total=False):
    reference: str  # permanently unique in the ledger
    date: str  # the value date, such as 2026-11-30; today unless given
    description: str
    metadata: Metadata


class Reversal(_Details, total=False):
    """Gives back all that is left of a transaction, unless it has postings."""

    force: bool  # overrides overdraft limits, ceilings and freezes
    postings: Sequence[Posting]  # refunds only these; each has the debit and the credit of a posting of the original, swapped
    inheritMetadata: bool  # copies the metadata of the original


_Asserting = TypedDict("_Asserting", {"assert": Sequence[Assertion]}, total=False)


class _NewTransaction(_Details, _Asserting):
    postings: Sequence[Posting]


class NewTransaction(_NewTransaction, total=False):
    """Asks for postings, of which either all or none are booked."""

    force: bool  # overrides overdraft limits, ceilings and freezes
    screening: str  # the id of a screening that must be clear
    idempotencyKey: str  # only in a batch, where each transaction may have a key of its own


class _Transaction(TypedDict):
    id: str
    reference: str | None
    date: str
    description: str
    metadata: Metadata
    postings: list[Posting]
    balances: dict[str, int]  # of each account, right after this transaction
    entry: str
    createdAt: str


class Transaction(_Transaction, total=False):
    """A booked transaction."""

    reverses: str
    reversedBy: str
    refunds: list[str]  # the ids of its refunds or of its reversal, oldest first
    refundable: list[Posting]  # while it is refunded in part, the postings that would give back the rest
    lineId: str  # the bank line for which it was posted, unless it has a payoutId
    payoutId: str  # the payout that it settles or returns, or whose fee it moves
    holdId: str
    force: bool
    screening: str


class _NewBatch(TypedDict):
    transactions: Sequence[NewTransaction]


class NewBatch(_NewBatch, total=False):
    """Asks for several transactions in one request."""

    atomic: bool  # all or none


class _BatchResult(TypedDict):
    status: int  # 201, 200 for a repeated reference, or that of the refusal


class BatchResult(_BatchResult, total=False):
    """Says what has become of one transaction of a batch. It has either an id or a code."""

    id: str
    code: str
    detail: str
    field: str
    account: str
    available: int


class Line(TypedDict):
    """A line of an account's statement. Its amount is positive if it raises the balance."""

    transactionId: str
    date: str
    reference: str | None
    description: str
    amount: int
    balance: int


class _NewHold(TypedDict):
    debit: str
    credit: str
    amount: int


class NewHold(_NewHold, total=False):
    """Asks for money to be reserved on the account debit."""

    expiresAt: str
    reference: str
    description: str
    metadata: Metadata
    screening: str  # the id of a screening that must be clear, now and for each capture


class Adjustment(TypedDict, total=False):
    """Changes a hold."""

    amount: int  # the new total, including what was captured
    expiresAt: str | None  # None means that the hold never expires


class Capture(_Details, total=False):
    """Takes all that remains of a hold, unless it has an amount or postings."""

    amount: int
    postings: Sequence[Posting]
    also: Sequence[Posting]  # further postings of the same transaction, which do not draw on the hold
    inheritMetadata: bool  # copies the metadata of the hold
    final: bool  # unless this is False, the rest of the hold is released
    screening: str  # a newer screening of the same payee, in place of the hold's own


class _Hold(TypedDict):
    id: str
    debit: str
    credit: str | None
    amount: int
    captured: int
    remaining: int
    status: Literal["held", "captured", "released", "expired"]
    reference: str | None
    description: str
    metadata: Metadata
    expiresAt: str | None
    createdAt: str


class Hold(_Hold, total=False):
    """Reserved money."""

    transactionId: str  # that of the capture which has returned this hold
    payoutId: str  # the payout whose amount or fee it reserves
    captures: list[str]  # the transactions of its latest 100 captures, oldest first
    screening: str


class Webhook(TypedDict):
    """An address to which a ledger sends its events."""

    id: str
    url: str
    createdAt: str
    keyId: "NotRequired[str]"  # the key with which it stops; absent for a webhook from before release 0.7
    stopped: "NotRequired[bool]"  # its key is revoked, and its events wait for take_over_webhook


class AddedWebhook(Webhook):
    """A new webhook, with the secret that verify_webhook needs."""

    secret: str


class DeliveryFailure(TypedDict):
    """A failed attempt to send an event."""

    at: str
    eventId: "NotRequired[str]"
    reason: str  # such as status 500


class Delivery(TypedDict):
    """Says how far a webhook is behind its ledger."""

    waiting: int  # how many events have not arrived; a count above 10,000 may be too low
    lagSeconds: int  # the age of the oldest of them
    lastDeliveredAt: "NotRequired[str]"
    nextRetryAt: "NotRequired[str]"
    lastError: "NotRequired[DeliveryFailure]"  # it stays after later successes


class WebhookDetails(Webhook):
    """A webhook with its filter and the state of its deliveries."""

    types: list[str]  # * stands for all but party.updated and screening.updated
    previousSecretExpiresAt: "NotRequired[str]"  # when the secret that was replaced stops signing
    delivery: "NotRequired[Delivery]"  # absent after a write, and if the webhook gets events that the key may not read


class WebhookWithSecret(WebhookDetails):
    """A webhook with the secret that the call has made."""

    secret: str


class WebhookChange(TypedDict, total=False):
    """Changes the members that are given, and leaves the others as they are."""

    url: str
    types: Sequence[str]  # * stands for all


class SecretRotation(TypedDict, total=False):
    """Says how long the old secret of a webhook goes on signing beside the new one."""

    overlapSeconds: int  # at most a week; a day unless given


# Names events by their ids, and includes both ends. Without through, it has all later events.
EventRange = TypedDict("EventRange", {"from": str, "through": str}, total=False)


class Restore(TypedDict):
    """The data of the event ledger.restored."""

    id: str  # the name of the ledger
    lastEventId: str  # the events whose ids sort between this one and that of the restore are lost


class LedgerEvent(TypedDict):
    """One change of a ledger. The first word of its type says what its data is, so cast that to Transaction, Hold and so on."""

    id: str
    type: str
    createdAt: str
    data: dict[str, Any]
