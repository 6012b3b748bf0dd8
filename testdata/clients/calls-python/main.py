"""Makes the call that each line of its standard input describes, and prints a line with its result."""

import json
import sys
from typing import Any

from coffer_ledger import Ledger, LedgerError, NewTransaction


def tour(ledger: Ledger) -> list[object]:
    hold = ledger.place_hold({"debit": "ann", "credit": "seller", "amount": 500})
    try:
        ledger.capture_hold(hold["id"], {"postings": []})
        empty = "captured"
    except LedgerError as error:
        empty = error.code
    captured = ledger.capture_hold(hold["id"], {"also": [{"debit": "seller", "credit": "fees", "amount": 50}]})
    payments: list[NewTransaction] = [{"postings": [{"debit": "ann", "credit": "fees", "amount": amount}]} for amount in (7, 10**6)]
    results = ledger.post_batch({"transactions": payments})
    trial = ledger.trial_balance({"limit": 1})
    hook = ledger.add_webhook("http://127.0.0.1:9/events")
    hooks = len(ledger.webhooks())
    ledger.remove_webhook(hook["id"])
    return [
        empty,
        ledger.hold(hold["id"])["captures"] == [captured["transactionId"]],
        results[0]["status"],
        results[1]["code"],
        ledger.balances({"prefix": "sel"})[0]["balance"],
        len(trial["items"]),
        trial["totals"][0]["debits"],
        ledger.income_statement()["totals"][0]["result"],
        ledger.balance_sheet()["totals"][0]["assets"],
        hook["secret"][:6],
        hooks,
        len(ledger.webhooks()),
        len([*ledger.list("/accounts?type=liability", {"limit": 1})]),
        ledger.download("/balance-sheet", {"format": "pdf"}) == ledger.request("GET", "/balance-sheet?format=pdf"),
        ledger.download("/balance-sheet?format=pdf")[:4].decode(),
    ]


def run(ledger: Ledger, call: dict[str, Any]) -> dict[str, object]:
    try:
        if call["tour"]:
            return {"code": "ok", "message": json.dumps(tour(ledger), separators=(",", ":"))}
        ledger.post(call["transaction"], idempotency_key=call["idempotencyKey"] or None, timeout=call["timeoutMs"] / 1000)
    except LedgerError as error:
        return {"code": error.code, "key": error.idempotency_key, "final": error.final, "message": str(error)}
    return {"code": "ok"}


ledgers: dict[str, Ledger] = {}
for line in sys.stdin:
    call = json.loads(line)
    name = " ".join(call["urls"])
    if name not in ledgers:
        ledgers[name] = Ledger(urls=call["urls"], key=call["key"], ca=call["ca"])
    print(json.dumps(run(ledgers[name], call)), flush=True)
