"""The calls of the ledger API."""

from __future__ import annotations

import builtins
import json
import re
import ssl
import uuid
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import TYPE_CHECKING, Any, Literal, cast
from urllib.parse import parse_qsl, quote, urlencode

from ._absent import PAGING, TAKE_ALL, check_body, refusal
from ._retry import Call, Cluster
from ._transport import Node
from .bank import BankAccount, BankLine, BankReference, LineBooking, NewPayout, NewVirtualAccount, Payout, Reconciliation, VirtualAccount
from .errors import LedgerError
from .models import (
    Account,
    AccountChange,
    AddedWebhook,
    Adjustment,
    BatchResult,
    Capture,
    EventRange,
    Hold,
    LedgerEvent,
    Line,
    NewAccount,
    NewBatch,
    NewHold,
    NewTransaction,
    Options,
    Query,
    Reversal,
    SecretRotation,
    Transaction,
    Webhook,
    WebhookChange,
    WebhookDetails,
    WebhookWithSecret,
)
from .reports import BalanceSheet, IncomeStatement, Sum, TrialBalance
from .screening import Case, NewParty, NewScreening, Party, Screening, Standing
from .testbed import Testbed

if TYPE_CHECKING:
    from typing_extensions import Unpack

_PREFIX = "/ledger/v1"
_VISIBLE = re.compile(r"[!-~]+")
_ADDRESS = re.compile(r"https?://[^\s/?@][^\s?@]*")
_WHOLE_HOLD: Capture = {}
_WHOLE_TRANSACTION: Reversal = {}


class Ledger:
    """Calls Coffer's ledger API. Threads may share one.

    Every write gets an idempotency key, and is retried on any of the nodes until its outcome is known. So it takes
    effect once, even if the leader changes. An idempotency key counts only under the API key that sent it, and a
    generated one is lost if your own program crashes. So also give transactions and holds a reference. A call that
    fails raises a LedgerError.

    Args:
        urls: The addresses of some nodes of one cluster, such as https://ledger-1.example.org.
        key: An API key of the ledger.
        retry_timeout: How many seconds a call is tried.
        ca: The certificate of a private authority as PEM text, which is then trusted instead of the system's authorities.
    """

    def __init__(self, urls: Sequence[str], key: str, *, retry_timeout: float = 60, ca: str | None = None) -> None:
        key = (key or "").strip()
        if not _VISIBLE.fullmatch(key) or not urls or not all(_ADDRESS.fullmatch(url) for url in urls):
            raise ValueError("a ledger needs a key, and a list of urls like https://HOST")
        if ca and not (isinstance(ca, str) and "-----BEGIN CERTIFICATE-----" in ca):
            raise ValueError("ca must be the text of a certificate as a str, which begins with -----BEGIN CERTIFICATE-----")
        has_tls = any(url.startswith("https:") for url in urls)
        tls = ssl.create_default_context(cadata=ca or None) if has_tls else None
        self._cluster = Cluster([Node(url.rstrip("/").removesuffix(_PREFIX) + _PREFIX, tls) for url in urls], key)
        self._retry_timeout = retry_timeout

    def test(self) -> Testbed:
        """Returns the test clock and the test bank of coffer dev."""
        return Testbed(self)

    def close(self) -> None:
        """Closes the idle connections. A later call opens new ones."""
        self._cluster.close()

    def __enter__(self) -> Ledger:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def open_account(self, account: NewAccount, **options: Unpack[Options]) -> Account:
        """Opens an account. If the same account exists already, returns it."""
        return cast(Account, self.request("POST", "/accounts", account, **options))

    def account(self, name: str, **options: Unpack[Options]) -> Account:
        """Returns an account with today's balance."""
        return cast(Account, self.request("GET", _path("/accounts", name), **options))

    def balance_at(self, name: str, at: datetime | str, **options: Unpack[Options]) -> int:
        """Returns the balance as it was booked at an instant, which needs a time zone. Later transactions do not change it."""
        instant = at.isoformat() if isinstance(at, datetime) else str(at)
        return cast(int, self.request("GET", _with_query(_path("/accounts", name), {"at": instant}), **options)["balance"])

    def change_account(self, name: str, change: AccountChange, **options: Unpack[Options]) -> Account:
        """Sets the status or the limits of an account."""
        return cast(Account, self.request("PATCH", _path("/accounts", name), change, **options))

    def accounts(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Account]:
        """Lists accounts in the order of their names."""
        return self.list("/accounts", query, **options)

    def statement(self, name: str, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Line]:
        """Lists the lines of an account."""
        return self.list(_path("/accounts", name, "/statement"), query, **options)

    def post(self, transaction: NewTransaction, **options: Unpack[Options]) -> Transaction:
        """Books postings, all or none."""
        return cast(Transaction, self.request("POST", "/transactions", transaction, **options))

    def post_batch(self, batch: NewBatch, **options: Unpack[Options]) -> builtins.list[BatchResult]:
        """Books up to 8,190 transactions in their order. An atomic batch books all, or raises its first refusal."""
        return [*self.request("POST", "/transactions/batch", batch, **options)["results"]]

    def transaction(self, id: str, **options: Unpack[Options]) -> Transaction:
        """Returns a transaction by its id."""
        return cast(Transaction, self.request("GET", _path("/transactions", id), **options))

    def reverse(self, id: str, reversal: Reversal = _WHOLE_TRANSACTION, **options: Unpack[Options]) -> Transaction:
        """Refunds a part of a transaction, or gives back all that is left of it. Returns the new transaction."""
        body = _require("the reversal", reversal)
        return cast(Transaction, self.request("POST", _path("/transactions", id, "/reverse"), body, **options))

    def transactions(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Transaction]:
        """Lists transactions in the order of their value dates."""
        return self.list("/transactions", query, **options)

    def place_hold(self, hold: NewHold, **options: Unpack[Options]) -> Hold:
        """Reserves money."""
        return cast(Hold, self.request("POST", "/holds", hold, **options))

    def hold(self, id: str, **options: Unpack[Options]) -> Hold:
        """Returns a hold by its id."""
        return cast(Hold, self.request("GET", _path("/holds", id), **options))

    def adjust_hold(self, id: str, adjustment: Adjustment, **options: Unpack[Options]) -> Hold:
        """Changes the amount or the expiry of a hold."""
        return cast(Hold, self.request("POST", _path("/holds", id, "/adjust"), adjustment, **options))

    def capture_hold(self, id: str, capture: Capture = _WHOLE_HOLD, **options: Unpack[Options]) -> Hold:
        """Posts some or all of a hold."""
        body = _require("the capture", capture)
        return cast(Hold, self.request("POST", _path("/holds", id, "/capture"), body, **options))

    def release_hold(self, id: str, **options: Unpack[Options]) -> Hold:
        """Frees what remains of a hold."""
        return cast(Hold, self.request("POST", _path("/holds", id, "/release"), {}, **options))

    def holds(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Hold]:
        """Lists holds in the order in which they were placed."""
        return self.list("/holds", query, **options)

    def put_party(self, id: str, party: NewParty, **options: Unpack[Options]) -> Standing:
        """Creates or replaces a party, and has it screened. Parties, screenings and cases need the scope screening."""
        return cast(Standing, self.request("PUT", _path("/parties", id), party, **options))

    def party(self, id: str, **options: Unpack[Options]) -> Party:
        """Returns a party by the id that put_party has given it."""
        return cast(Party, self.request("GET", _path("/parties", id), **options))

    def screen(self, screening: NewScreening, **options: Unpack[Options]) -> Standing:
        """Checks a payee or a payer. Repeating a reference returns the first screening, checked against the newest lists."""
        return cast(Standing, self.request("POST", "/screenings", screening, **options))

    def screening(self, id: str, **options: Unpack[Options]) -> Screening:
        """Returns a screening by its id."""
        return cast(Screening, self.request("GET", _path("/screenings", id), **options))

    def case(self, id: str, **options: Unpack[Options]) -> Case:
        """Returns a case by its id."""
        return cast(Case, self.request("GET", _path("/cases", id), **options))

    def cases(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Case]:
        """Lists the cases of the ledger, newest first."""
        return self.list("/cases", query, **options)

    def bank_reference(self, name: str, **options: Unpack[Options]) -> BankReference:
        """Returns the details for paying into an account. Every call returns the same reference. It needs the scope bank."""
        return cast(BankReference, self.request("POST", _path("/accounts", name, "/bank-reference"), {}, **options))

    def bank_reference_at(self, name: str, bank_account: str, **options: Unpack[Options]) -> BankReference:
        """Is like bank_reference, but returns the details of the named bank account. The reference is the same at all."""
        body = {"bankAccount": bank_account}
        return cast(BankReference, self.request("POST", _path("/accounts", name, "/bank-reference"), body, **options))

    def restore_bank_reference(self, name: str, reference: str, **options: Unpack[Options]) -> BankReference:
        """Gives an account a reference again that a restore has lost. It needs the scope bank."""
        return cast(BankReference, self.request("POST", _path("/accounts", name, "/bank-reference"), {"reference": reference}, **options))

    def bank_accounts(self, **options: Unpack[Options]) -> builtins.list[BankAccount]:
        """Returns the bank accounts of the ledger, oldest first."""
        return [*self.list("/bank/accounts", **options)]

    def set_virtual_account(self, name: str, virtual: NewVirtualAccount, **options: Unpack[Options]) -> VirtualAccount:
        """Gives an account a virtual account number, in place of the one that it had at that bank account. It needs the scope bank."""
        return cast(VirtualAccount, self.request("PUT", _virtual_account_path(name, None), virtual, **options))

    def virtual_account(self, name: str, bank_account: str | None = None, **options: Unpack[Options]) -> VirtualAccount:
        """Returns an account's virtual account number at a bank account, by default at the one that bank_reference names."""
        return cast(VirtualAccount, self.request("GET", _virtual_account_path(name, bank_account), **options))

    def remove_virtual_account(self, name: str, bank_account: str | None = None, **options: Unpack[Options]) -> None:
        """Takes the number that virtual_account returns from its account. It needs the scope bank."""
        self.request("DELETE", _virtual_account_path(name, bank_account), **options)

    def bank_line(self, id: str, **options: Unpack[Options]) -> BankLine:
        """Returns a line of the bank's statements by its id."""
        return cast(BankLine, self.request("GET", _path("/bank/lines", id), **options))

    def bank_lines(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[BankLine]:
        """Lists the lines in the order in which they were imported. The query may name a status or a bankAccount."""
        return self.list("/bank/lines", query, **options)

    def book_bank_line(self, id: str, booking: LineBooking, **options: Unpack[Options]) -> BankLine:
        """Posts an unmatched line, or matches it with a transaction. It needs the scope bank."""
        return cast(BankLine, self.request("POST", _path("/bank/lines", id, "/book"), booking, **options))

    def reconciliation(self, date: str | None = None, **options: Unpack[Options]) -> Reconciliation:
        """Returns the reconciliation for a date such as 2026-11-30, or else for the last day that the bank's statements cover."""
        query = None if date is None else {"date": date}
        return cast(Reconciliation, self.request("GET", _with_query("/bank/reconciliation", query), **options))

    def order_payout(self, payout: NewPayout, **options: Unpack[Options]) -> Payout:
        """Orders a payout, and holds its money until the bank has paid it. It needs the scope payout."""
        return cast(Payout, self.request("POST", "/payouts", payout, **options))

    def cancel_payout(self, id: str, **options: Unpack[Options]) -> Payout:
        """Cancels a payout that is not yet in a batch, and releases its money. It needs the scope payout."""
        return cast(Payout, self.request("POST", _path("/payouts", id, "/cancel"), {}, **options))

    def payout(self, id: str, **options: Unpack[Options]) -> Payout:
        """Returns a payout by its id."""
        return cast(Payout, self.request("GET", _path("/payouts", id), **options))

    def payouts(self, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Payout]:
        """Lists payouts, oldest first. The query may name a status, an attention, a debit account, a reference or a bankAccount."""
        return self.list("/payouts", query, **options)

    def events(self, after: str | None = None, **options: Unpack[Options]) -> Iterator[LedgerEvent]:
        """Lists the events that follow the one with the given id, or else all events. The list ends at the newest event."""
        return self.list("/events", {"after": after, "limit": 1000}, **options)

    def events_of_types(self, types: Sequence[str], after: str | None = None, **options: Unpack[Options]) -> Iterator[LedgerEvent]:
        """Lists the events of some types, and ledger.restored. It needs at least one type."""
        return self.list("/events", {"types": ",".join(_require_types(types)), "after": after, "limit": 1000}, **options)

    def add_webhook(self, url: str, **options: Unpack[Options]) -> AddedWebhook:
        """Has all later events sent to an address. Keep the secret for verify_webhook, because no other call returns it."""
        return cast(AddedWebhook, self.request("POST", "/webhooks", {"url": url}, **options))

    def add_webhook_of_types(self, url: str, types: Sequence[str], **options: Unpack[Options]) -> WebhookWithSecret:
        """Adds a webhook for some types of events, and for ledger.restored. It needs at least one type."""
        return cast(WebhookWithSecret, self.request("POST", "/webhooks", {"url": url, "types": _require_types(types)}, **options))

    def webhook(self, id: str, **options: Unpack[Options]) -> WebhookDetails:
        """Returns a webhook with its lag and its last error."""
        return cast(WebhookDetails, self.request("GET", _path("/webhooks", id), **options))

    def change_webhook(self, id: str, change: WebhookChange, **options: Unpack[Options]) -> WebhookDetails:
        """Sets the address or the types of a webhook, also for the events that wait."""
        return cast(WebhookDetails, self.request("PATCH", _path("/webhooks", id), change, **options))

    def take_over_webhook(self, id: str, **options: Unpack[Options]) -> WebhookDetails:
        """Makes a webhook belong to this client's key. A stopped webhook then delivers the events that have waited."""
        return cast(WebhookDetails, self.request("POST", _path("/webhooks", id, "/take-over"), {}, **options))

    def rotate_webhook_secret(self, id: str, rotation: SecretRotation | None = None, **options: Unpack[Options]) -> WebhookWithSecret:
        """Returns a webhook with its new secret. During the overlap, verify_webhook works with either secret."""
        body = {} if rotation is None else rotation  # A bare 0 by mistake must not leave the old secret valid for a day.
        return cast(WebhookWithSecret, self.request("POST", _path("/webhooks", id, "/secret"), body, **options))

    def resend_events(self, id: str, events: EventRange | None = None, **options: Unpack[Options]) -> None:
        """Has events sent to a webhook again. Without a range, the events that have failed are tried again at once."""
        self.request("POST", _path("/webhooks", id, "/resend"), events or {}, **options)

    def webhooks(self, **options: Unpack[Options]) -> builtins.list[Webhook]:
        """Returns the webhooks of the ledger."""
        return [*self.list("/webhooks", **options)]

    def remove_webhook(self, id: str, **options: Unpack[Options]) -> None:
        """Ends a webhook, and drops the events that wait for it."""
        self.request("DELETE", _path("/webhooks", id), **options)

    def balances(self, query: Query | None = None, **options: Unpack[Options]) -> builtins.list[Sum]:
        """Adds up accounts by currency and type, at one moment. The query may have prefix or under, and date."""
        return [*self.list("/balances", query, **options)]

    def trial_balance(self, query: Query | None = None, **options: Unpack[Options]) -> TrialBalance:
        """Returns all pages of the trial balance.

        Each page shows its own moment, so name a period in which nobody books any more. The query may have from, to,
        prefix, depth and balanceDays.
        """
        whole: TrialBalance = {"items": [], "totals": []}
        for page in self._pages("/trial-balance", {"limit": 1000, **(query or {})}, options):
            whole["items"] += page["items"]
            whole["totals"] = page["totals"]
        return whole

    def income_statement(self, query: Query | None = None, **options: Unpack[Options]) -> IncomeStatement:
        """Returns the income statement. The query may have from, to and depth."""
        return cast(IncomeStatement, self.request("GET", _with_query("/income-statement", query), **options))

    def balance_sheet(self, query: Query | None = None, **options: Unpack[Options]) -> BalanceSheet:
        """Returns the balance sheet. The query may have date, from and depth."""
        return cast(BalanceSheet, self.request("GET", _with_query("/balance-sheet", query), **options))

    def download(self, path: str, query: Query | None = None, **options: Unpack[Options]) -> bytes:
        """Returns the bytes of any read below /ledger/v1, such as a statement with the format pdf."""
        return self._cluster.send(self._call("GET", _with_query(path, query), None, **options)).body

    def list(self, path: str, query: Query | None = None, **options: Unpack[Options]) -> Iterator[Any]:
        """Iterates over the items of any list below /ledger/v1, and fetches each page when it is needed."""
        for page in self._pages(path, query or {}, options):
            yield from page["items"]

    def request(
        self,
        method: Literal["GET", "POST", "PUT", "PATCH", "DELETE"],
        path: str,
        body: Mapping[str, object] | None = None,
        **options: Unpack[Options],
    ) -> Any:  # noqa: ANN401 - Only the caller knows what the route returns.
        """Makes any call below /ledger/v1, with the same retries as the other methods.

        A response of text, CSV or XML is returned as a str, and any other that is not JSON as bytes.
        """
        return self._cluster.send(self._call(method, path, body, **options)).value

    def _pages(self, path: str, query: Query, options: Options) -> Iterator[dict[str, Any]]:
        asked = dict(query)
        while True:
            page = self.request("GET", _with_query(path, asked), **options)
            yield page
            if not page.get("nextCursor"):
                return
            asked["cursor"] = page["nextCursor"]

    def _call(
        self, method: str, path: str, body: object, idempotency_key: str | None = None, dry_run: bool = False, timeout: float | None = None
    ) -> Call:
        seconds = self._retry_timeout if timeout is None else timeout
        path = quote(path, safe="%/?&=:+,@")
        if method == "GET" and body is not None:
            raise LedgerError({"code": "invalid_request", "detail": "a GET has no body: put its query into the path"})
        if method == "GET":
            return Call(method, path, seconds)
        key = str(uuid.uuid4() if idempotency_key is None else idempotency_key)
        if not _VISIBLE.fullmatch(key):
            raise LedgerError({"code": "invalid_request", "detail": "an idempotency key must be visible ASCII characters"})
        if dry_run:
            path = _with_query(path, {"dryRun": True})
        encoded = _encode(body)
        check_body(path, body)
        return Call(method, path, seconds, encoded, key, dry_run)


def _require(name: str, body: Mapping[str, object] | None) -> Mapping[str, object]:
    if body is None:
        raise refusal(name, "is None", TAKE_ALL)
    return body


def _require_types(types: Sequence[str]) -> Sequence[str]:
    """Refuses a filter that names no type."""
    if isinstance(types, str) or not any(types):
        raise LedgerError({"code": "invalid_request", "field": "types", "detail": "types must be a list that names a type, or * for all"})
    return types


def _encode(body: object) -> bytes | None:
    if body is None:
        return None
    try:
        return json.dumps(body, allow_nan=False, separators=(",", ":")).encode()
    except (TypeError, ValueError) as cause:
        detail = f"{cause}: give amounts as int in minor units, and dates as str"
        raise LedgerError({"code": "invalid_request", "detail": detail}) from cause


def _with_query(path: str, query: Query | None) -> str:
    """Adds parameters to a path. They replace those of the same names that the path has."""
    bare, _, own = path.partition("?")
    parameters = dict(parse_qsl(own, keep_blank_values=True))
    for name, value in (query or {}).items():
        if value is not None and value != "":
            parameters[name] = str(value).lower() if isinstance(value, bool) else str(value)
        elif name not in PAGING:
            raise refusal(name, "is None" if value is None else "is empty")
    return f"{bare}?{urlencode(parameters)}" if parameters else bare


def _virtual_account_path(name: str, bank_account: str | None) -> str:
    return _with_query(_path("/accounts", name, "/virtual-account"), None if bank_account is None else {"bankAccount": bank_account})


def _path(collection: str, id: str, action: str = "") -> str:
    return f"{collection}/{quote(id, safe='')}{action}"
