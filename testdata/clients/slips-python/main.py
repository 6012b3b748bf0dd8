"""Shows that no slip takes or lists everything, and that no integer is rounded. It calls only a server of its own."""

import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from coffer_ledger import Ledger, LedgerError

sent: list[str] = []


class Recorder(BaseHTTPRequestHandler):
    def respond(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        sent.append(self.path.removeprefix("/ledger/v1") + body.decode())
        self.send_response(200)
        self.send_header("Coffer-Index", "1:1")
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(b'{"items":[],"balance":9007199254740993}')

    do_GET = do_POST = do_PATCH = respond


server = HTTPServer(("127.0.0.1", 0), Recorder)
threading.Thread(target=server.serve_forever, daemon=True).start()
ledger = Ledger(urls=[f"http://127.0.0.1:{server.server_port}"], key="ck_none")
unset: Any = None

refused: list[tuple[str, Callable[[], object]]] = [
    ("amount", lambda: ledger.capture_hold("h", {"amount": unset})),
    ("final", lambda: ledger.capture_hold("h", {"amount": 5, "final": unset})),
    ("the capture", lambda: ledger.capture_hold("h", unset)),
    ("postings", lambda: ledger.reverse("t", {"postings": unset})),
    ("the reversal", lambda: ledger.reverse("t", unset)),
    ("ceiling", lambda: ledger.change_account("ann", {"ceiling": unset})),
    ("screening", lambda: ledger.post_batch({"transactions": [{"postings": [], "screening": unset}]})),
    ("account", lambda: [*ledger.transactions({"account": unset})]),
    ("reference", lambda: [*ledger.holds({"reference": ""})]),
]
for field, call in refused:
    try:
        call()
    except LedgerError as error:
        assert error.code == "invalid_request" and error.problem["field"] == field, error
    assert not sent, sent

advised: list[tuple[str, Callable[[], object]]] = [
    ("to take all that remains", lambda: ledger.capture_hold("h", {"amount": unset})),
    ("give it a value", lambda: ledger.reverse("t", {"postings": [{"debit": "a", "credit": "b", "amount": unset}]})),
    ("checked against it", lambda: ledger.post({"postings": [], "assert": [{"account": "a", "balance": unset}]})),
]
for advice, call in advised:
    try:
        call()
    except LedgerError as error:
        assert str(error.problem["detail"]).endswith(advice), error
    assert not sent, sent

accepted: list[tuple[str, Callable[[], object]]] = [
    ("/holds/h/capture{}", lambda: ledger.capture_hold("h")),
    ('/transactions/t/reverse{"description":null}', lambda: ledger.reverse("t", {"description": unset})),
    ('/holds/h/adjust{"expiresAt":null}', lambda: ledger.adjust_hold("h", {"expiresAt": None})),
    ('/transactions/t/metadata{"amount":null}', lambda: ledger.request("PATCH", "/transactions/t/metadata", {"amount": None})),
    ("/events?limit=1000", lambda: [*ledger.events("")]),
    ("/bank/reconciliation", ledger.reconciliation),
    ("/accounts/ann/virtual-account", lambda: ledger.virtual_account("ann")),
    ("/webhooks/whk_1/take-over{}", lambda: ledger.take_over_webhook("whk_1")),
]
for want, call in accepted:
    sent.clear()
    call()
    assert sent == [want], sent

assert ledger.account("ann")["balance"] == 9007199254740993
