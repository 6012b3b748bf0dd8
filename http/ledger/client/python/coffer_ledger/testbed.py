"""The test clock and the test bank of coffer dev."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING, Any, Literal, Protocol, TypedDict, cast
from urllib.parse import quote

from .bank import BankLine, Payout
from .models import Options

if TYPE_CHECKING:
    from typing_extensions import Unpack


class _Amount(TypedDict):
    amount: int


class Deposit(_Amount, total=False):
    """A transfer that reaches the test bank."""

    currency: str  # Needed if the ledger is bound in several currencies.
    payer: str
    text: str  # What the payer writes, such as the bank reference of an account.
    endToEndId: str
    bankAccount: str  # Where the money arrives. Without it, virtualAccount decides, or else the currency.
    virtualAccount: str  # The number to which the payer sends the money.


class _TestBankAccount(TypedDict):
    bankAccount: str  # The first one of a ledger must be main.
    account: str


class NewTestBankAccount(_TestBankAccount, total=False):
    """A named bank account at the test bank, with an asset account that mirrors it."""

    ach: bool  # The bank is in the US, and takes NACHA files.
    default: bool  # It becomes the default for the account's currency.
    own: bool  # It holds the firm's own money.


_BankTransfer = TypedDict("_BankTransfer", {"from": str, "to": str, "amount": int})


class BankTransfer(_BankTransfer, total=False):
    """Moves money between two of the ledger's bank accounts, which from and to name."""

    currency: str  # Needed if the two have several currencies in common.
    text: str
    endToEndId: str
    only: Literal["debit", "credit"]  # Lets only one of the two banks book its side.


class TransferLines(TypedDict, total=False):
    """The statement lines of a BankTransfer. A line is absent if its side was not booked."""

    debit: BankLine
    credit: BankLine


class NewCorrection(TypedDict, total=False):
    """What the payee's bank wants changed. At least one member must be given."""

    accountNumber: str
    bankCode: str
    accountType: Literal["checking", "savings"]


class _Requester(Protocol):
    """The part of a Ledger through which a Testbed makes its calls."""

    def request(
        self,
        method: Literal["GET", "POST"],
        path: str,
        body: Mapping[str, object] | None = None,
        **options: Unpack[Options],
    ) -> Any: ...  # noqa: ANN401 - Only the caller knows what the route returns.


class Testbed:
    """Calls the test clock and the test bank, which only coffer dev has.

    Each call returns when its effects can be read. Moving the clock needs the scope write, and the calls of the bank
    need the scope bank.
    """

    __test__ = False  # Keeps pytest from collecting the class by its name.

    def __init__(self, ledger: _Requester) -> None:
        self._request = ledger.request

    def now(self, **options: Unpack[Options]) -> datetime:
        """Returns the time of the node."""
        return _time_of(self._request("GET", "/test/clock", **options))

    def advance(self, seconds: int, **options: Unpack[Options]) -> datetime:
        """Moves the time of all ledgers forward, and returns the new time."""
        return _time_of(self._request("POST", "/test/clock/advance", {"seconds": seconds}, **options))

    def advance_to(self, to: datetime | str, **options: Unpack[Options]) -> datetime:
        """Moves the time of all ledgers forward to an instant, which needs a time zone, and returns the new time."""
        instant = to.isoformat() if isinstance(to, datetime) else to
        return _time_of(self._request("POST", "/test/clock/advance", {"to": instant}, **options))

    def bind_bank(self, account: str, **options: Unpack[Options]) -> str:
        """Binds an asset account to the test bank, and returns the ledger's IBAN."""
        return cast(str, self._request("POST", "/test/bank", {"account": account}, **options)["iban"])

    def bind_us_bank(self, account: str, **options: Unpack[Options]) -> str:
        """Binds an asset account to a test bank in the US, which takes NACHA files, and returns the account's number."""
        return cast(str, self._request("POST", "/test/bank", {"account": account, "ach": True}, **options)["iban"])

    def bind_bank_account(self, bank: NewTestBankAccount, **options: Unpack[Options]) -> str:
        """Adds a bank account or changes its terms, and returns its number."""
        return cast(str, self._request("POST", "/test/bank", bank, **options)["iban"])

    def transfer(self, transfer: BankTransfer, **options: Unpack[Options]) -> TransferLines:
        """Moves money between two of the ledger's bank accounts, and returns the statement lines."""
        return cast(TransferLines, self._request("POST", "/test/transfers", transfer, **options))

    def deposit(self, deposit: Deposit, **options: Unpack[Options]) -> BankLine:
        """Pays money in, and returns its statement line."""
        return cast(BankLine, self._request("POST", "/test/deposits", deposit, **options))

    def recall_deposit(self, line_id: str, **options: Unpack[Options]) -> BankLine:
        """Has the bank take the deposit of a line back, and returns the line of that debit."""
        return cast(BankLine, self._request("POST", f"/test/deposits/{quote(line_id, safe='')}/recall", **options))

    def submit_payout(self, id: str, **options: Unpack[Options]) -> Payout:
        """Sends an approved payout to the bank, which does not answer yet."""
        return self._move_payout(id, "submit", None, options)

    def settle_payout(self, id: str, **options: Unpack[Options]) -> Payout:
        """Has the bank pay an approved or submitted payout."""
        return self._move_payout(id, "settle", None, options)

    def reject_payout(self, id: str, reason: str = "", **options: Unpack[Options]) -> Payout:
        """Has the bank reject an approved or submitted payout.

        The reason is a code of ISO 20022 or of an ACH return, and that of a closed account by default.
        """
        return self._move_payout(id, "reject", {"reason": reason}, options)

    def return_payout(self, id: str, reason: str = "", **options: Unpack[Options]) -> Payout:
        """Has the payee's bank return a settled payout. The reason is as for reject_payout."""
        return self._move_payout(id, "return", {"reason": reason}, options)

    def correct_payout(self, id: str, correction: NewCorrection, **options: Unpack[Options]) -> Payout:
        """Has the payee's bank send a notification of change for an ACH payout."""
        return self._move_payout(id, "correct", correction, options)

    def _move_payout(self, id: str, step: str, body: dict[str, str] | NewCorrection | None, options: Options) -> Payout:
        return cast(Payout, self._request("POST", f"/test/payouts/{quote(id, safe='')}/{step}", body, **options))


def _time_of(clock: dict[str, str]) -> datetime:
    return datetime.fromisoformat(clock["now"].replace("Z", "+00:00"))
