"""Makes the call that each line of its standard input describes, and prints a line with its result."""

import json
import sys
import time
from typing import Any

from coffer_ledger import Delivery, Ledger, LedgerError, NewTransaction, split, verify_webhook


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
        *refund(ledger, captured["transactionId"]),
    ]


def refund(ledger: Ledger, capture: str) -> list[object]:
    shares = split(100, [1, 0, 1, 1])
    part = ledger.reverse(capture, {"postings": [{"debit": "seller", "credit": "ann", "amount": amount} for amount in shares[:2]]})
    original = ledger.transaction(capture)
    balance = ledger.balance_at("seller", part["createdAt"])
    return [shares, original["refunds"] == [part["id"]], original["refundable"][0]["amount"], balance]


def refusal(ledger: Ledger, types: list[str], after: str | None = None) -> LedgerError:
    try:
        events = [*ledger.events_of_types(types, after)]
    except LedgerError as error:
        return error
    raise AssertionError(f"the ledger lists {events}")


def mend_webhook(ledger: Ledger, receiver: str, deadline: float) -> tuple[list[object], list[str]]:
    """Takes a webhook through an outage. Returns what it has seen, and the three secrets that the webhook has had."""
    hook = ledger.add_webhook_of_types(receiver + "/down", ["hold.created"])

    def delivery() -> Delivery:
        time.sleep(0.02)
        assert time.monotonic() < deadline
        return ledger.webhook(hook["id"])["delivery"]

    ledger.open_account({"name": "seller", "type": "liability", "currency": "EUR"})
    ledger.place_hold({"debit": "ann", "credit": "seller", "amount": 5})
    failing = delivery()
    while "lastError" not in failing:
        failing = delivery()
    second = ledger.rotate_webhook_secret(hook["id"])
    changed = ledger.change_webhook(hook["id"], {"url": receiver + "/up", "types": ["hold.created", "transaction.erased"]})
    while delivery()["waiting"] > 0:
        ledger.resend_events(hook["id"])
    third = ledger.rotate_webhook_secret(hook["id"], {"overlapSeconds": 0})
    events = [*ledger.events_of_types(changed["types"])]
    id = events[0]["id"]
    ledger.resend_events(hook["id"], {"from": id, "through": id})
    lost = refusal(ledger, changed["types"], "evt_0fffffffffffffff")
    seen = [
        failing["waiting"],
        failing["lastError"]["reason"],
        failing["lastError"]["eventId"] == id,
        changed["types"],
        len(events),
        refusal(ledger, []).code,
        lost.code,
        lost.last_event_id == id,
    ]
    return seen, [hook["secret"], second["secret"], third["secret"]]


def run(ledger: Ledger, call: dict[str, Any]) -> dict[str, object]:
    try:
        if "verify" in call:
            return {"code": "ok", "message": verify_webhook(**call["verify"])["type"]}
        if "receiver" in call:
            seen, secrets = mend_webhook(ledger, call["receiver"], time.monotonic() + call["timeoutMs"] / 1000)
            return {"code": "ok", "message": json.dumps(seen, separators=(",", ":")), "secrets": secrets}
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
