"""The bank accounts of a ledger, and their lines and payouts, with the members of the API."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, TypedDict

from .models import Metadata, Posting

if TYPE_CHECKING:
    from typing_extensions import NotRequired


class BankReference(TypedDict):
    """Where a payer sends money, and which reference the transfer needs to reach one account of the ledger."""

    reference: str
    name: str  # the holder of the bank account
    iban: str
    bic: str
    bankAccount: "NotRequired[str]"  # whose details these are; a node of release 0.5 lacks it


class BoundAccount(TypedDict):
    """The asset account that mirrors a bank account in one currency."""

    account: str
    currency: str
    dailyLimit: int  # up to this sum, a day's payouts are approved automatically
    default: bool  # payouts in the currency leave from this bank account, unless they name another


class BankAccount(TypedDict):
    """One of the ledger's accounts at a bank. The first one is named main."""

    name: str
    holder: str
    number: str  # an IBAN or a national number
    bic: str  # or the routing number of a bank in the US
    accounts: list[BoundAccount]
    own: bool  # it holds the firm's own money
    retired: bool  # no payout can leave from it


class _Number(TypedDict):
    number: str  # an IBAN or a national number; spaces, hyphens and case do not matter


class NewVirtualAccount(_Number, total=False):
    """A number that your bank has issued for one account of the ledger."""

    bankAccount: str  # by default the one that the account's bank reference names


class VirtualAccount(TypedDict):
    """A number whose credits are booked to an account without a reference."""

    account: str
    number: str
    bankAccount: str  # on which the money arrives


class Counterparty(TypedDict):
    """The payer of a credit, or the payee of a debit."""

    name: str
    account: str


class Recall(TypedDict):
    """The deposit that a line takes back. A member is None unless Coffer has found exactly one value for it."""

    account: str | None  # that has received the deposit
    lineId: str | None
    transactionId: str | None


class BankLine(TypedDict):
    """A line of the bank's statements. Its amount is below zero for a debit."""

    id: str
    bankReference: str
    date: str
    amount: int
    currency: str
    party: Counterparty
    text: str
    status: Literal["waiting", "booked", "dismissed"]
    reason: str | None  # why it is not booked
    transactionId: str | None
    payoutId: str | None
    endToEndId: str
    account: str | None  # that its transaction has credited or debited; None if there are several
    creditorAccount: str  # the account at the bank to which the payer has sent it, which may be a virtual one
    recall: "NotRequired[Recall]"  # present if the line takes a deposit back
    bankAccount: "NotRequired[str]"  # on whose statement it is; release 0.5 and its events lack it, and mean main


class LineBooking(TypedDict, total=False):
    """Has either the id of a transaction that has no line yet, or else postings, payouts or both."""

    transactionId: str
    postings: Sequence[Posting]
    payoutIds: Sequence[str]  # the payouts that the line pays, or the one that it returns
    noPayout: bool  # the line neither pays nor returns a payout, though it may look so
    description: str
    metadata: Metadata
    force: bool


class _Payee(TypedDict):
    name: str


class Payee(_Payee, total=False):
    """The recipient of a payout. Banks need town and country for most payouts that leave the European Economic Area."""

    iban: str
    accountNumber: str  # a national number in place of iban, which needs bankCode or bic
    bankCode: str
    bic: str
    street: str  # with the number of the building; like postcode and state, it needs town and country
    postcode: str
    state: str
    town: str
    country: str  # two capital letters
    birth: str  # a date or a year; only screening reads it
    accountType: Literal["checking", "savings"]  # for ACH; the default is checking
    holderType: Literal["person", "business"]  # for ACH; the default is person


class _Payer(TypedDict):
    name: str


class Payer(_Payer, total=False):
    """The party on whose behalf a payout is made. The payee's bank gets the name."""

    birth: str  # a date or a year; only screening reads it
    holderType: Literal["person", "business"]  # for ACH; the default is person


class Fee(TypedDict):
    """What the account of a payout pays to the account credit, on top of the payout's amount. It needs the scope write.

    It is held with the payout, booked when the payout settles, and goes back if the payout is cancelled, fails or is returned.
    """

    credit: str
    amount: int


class _NewPayout(TypedDict):
    reference: str  # permanently unique among the ledger's payouts
    debit: str
    amount: int
    payee: Payee


class NewPayout(_NewPayout, total=False):
    """Asks the bank to pay out money from the account debit."""

    payer: Payer
    fee: Fee
    metadata: Metadata
    text: str  # for the payee's statement
    speed: Literal["standard", "instant", "same_day"]  # instant is for euros within SEPA, same_day for dollars by ACH
    bankAccount: str  # that is to pay; without it, the default for the currency pays


class Correction(TypedDict):
    """A notification of change from the payee's bank. A member is None if it stays the same."""

    code: str  # such as C01
    accountNumber: str | None
    bankCode: str | None
    accountType: Literal["checking", "savings"] | None


class NameCheck(TypedDict):
    """How the bank has compared the payee's name with that of the account."""

    result: Literal["match", "close_match", "no_match", "not_possible", "unknown"]
    name: str | None  # that of the account, for a close match


class Payout(TypedDict):
    """A payout that was ordered."""

    id: str
    reference: str
    debit: str
    amount: int
    currency: str
    payee: Payee
    payer: "NotRequired[Payer]"  # absent unless the order has named one
    text: str
    status: Literal["requested", "approved", "submitted", "settled", "cancelled", "failed", "returned"]
    reason: str | None  # why it failed or was returned; begins with the bank's code, if there is one
    holdId: str
    transactionId: str | None  # that has settled it
    returnTransactionId: str | None  # that has credited it back
    createdAt: str
    # A node of release 0.4 lacks the following.
    attention: "NotRequired[Literal['in_doubt', 'name_check', 'restored', 'left_out'] | None]"  # why it waits for a person
    bankStatus: "NotRequired[str | None]"  # the code in the bank's latest status report
    bankReason: "NotRequired[str | None]"
    nameCheck: "NotRequired[NameCheck | None]"
    speed: "NotRequired[Literal['standard', 'instant', 'same_day']]"
    traceNumber: "NotRequired[str | None]"  # in its NACHA file
    correction: "NotRequired[Correction | None]"  # payouts to the old details are refused with payee_corrected
    # A node of release 0.5 lacks the following.
    metadata: "NotRequired[Metadata]"
    fee: "NotRequired[Fee]"
    feeTransactionId: "NotRequired[str]"
    feeReturnTransactionId: "NotRequired[str]"
    leftOutReason: "NotRequired[str]"  # why exports leave it out, while attention is left_out
    bankAccount: "NotRequired[str]"  # from which it leaves; the events of release 0.5 lack it too, and mean main


class _OpenItem(TypedDict):
    figure: Literal["unmatched", "inTransit", "difference"]
    kind: Literal["waiting", "bank_only", "books_only", "dismissed", "overdue"]
    date: str
    amount: int


class OpenItem(_OpenItem, total=False):
    """One part of the gap between the bank's balance and the books. It adds its amount to the figure that it names."""

    reference: str
    payment: str  # the id of a payout
    bankAccount: str  # present if the ReconciliationItem lists bankAccounts


class ReconciledBankAccount(TypedDict):
    """The comparison for one bank account in one currency: bank = books + unmatched + inTransit + difference."""

    name: str
    account: str  # its number at the bank
    coversCustomers: bool  # False if it holds the firm's own money
    retired: bool
    bank: int | None  # None, like difference, unless the statements give the balance of the day
    books: int
    unmatched: int
    inTransit: int
    difference: int | None
    carriedFrom: "NotRequired[str]"  # as in ReconciliationItem


class ReconciliationItem(TypedDict):
    """The comparison for one currency: bank = books + unmatched + inTransit + difference, and books = owed + own."""

    api: str  # the name of the ledger
    account: str  # at the bank
    currency: str
    bank: int | None  # None, like difference, unless the statements give the balance of the day
    books: int
    owed: int
    own: int
    unmatched: int
    inTransit: int
    difference: int | None
    between: list[OpenItem]
    omitted: int  # how many open items the figures include but between does not list
    shortfall: int | None  # how much less the bank held than was owed; None until the bank has reported anything
    shortfallNow: int | None
    carriedFrom: "NotRequired[str]"  # the day of the last closing balance, if bank is carried over from it
    bankAccounts: "NotRequired[list[ReconciledBankAccount]]"  # absent if the ledger has only one, which holds customers' money


class Reconciliation(TypedDict):
    """The bank's balance and the books at the end of a day."""

    date: str
    items: list[ReconciliationItem]
