"""Moves money with the Python client until its standard input ends.

It prints the id of each transaction that it was told of, and stops at the first error. It gives no references, so only
the client keeps a call from counting twice. At the end it checks errors, pages and a webhook.
"""

import json
import os
import pickle
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

from coffer_ledger import Ledger, LedgerError, NewTransaction, verify_webhook

ledger = Ledger(urls=os.environ["URLS"].split(), key=os.environ["KEY"])
ledger.open_account({"name": "bank", "type": "asset", "currency": "EUR"})
ledger.open_account({"name": "ann", "type": "liability", "currency": "EUR"})
top_up: NewTransaction = {"postings": [{"debit": "bank", "credit": "ann", "amount": 100}]}
ended = threading.Event()
told: list[str] = []


def tell(transaction: str) -> None:
    told.append(transaction)
    os.write(sys.stdout.fileno(), f"{transaction}\n".encode())


def call_until_the_end() -> None:
    while not ended.is_set():
        hold = ledger.place_hold({"debit": "ann", "credit": "bank", "amount": 30})
        tell(ledger.capture_hold(hold["id"])["transactionId"])
        for _ in range(5):
            tell(ledger.post(top_up)["id"])
            time.sleep(0.02)


def code_of(call: Callable[[], object]) -> str:
    try:
        call()
    except LedgerError as error:
        copy: LedgerError = pickle.loads(pickle.dumps(error))
        return copy.code
    return "none"


def await_the_end() -> None:
    sys.stdin.read()
    ended.set()


threading.Thread(target=await_the_end, daemon=True).start()
for _ in range(3):
    tell(ledger.post(top_up)["id"])
with ThreadPoolExecutor(8) as threads:
    for caller in [threads.submit(call_until_the_end) for _ in range(8)]:
        caller.add_done_callback(lambda _: ended.set())
        caller.result()

ledger.post(top_up, dry_run=True)
assert len([*ledger.statement("ann", {"order": "desc", "limit": 50})]) == len(told)
assert code_of(lambda: ledger.post({"postings": [{"debit": "ann", "credit": "bank", "amount": 10**15}]})) == "insufficient_funds"
wrong_amounts: list[Any] = [100.5, 100.0, float("nan"), True, "100", object()]
for amount in wrong_amounts:
    wrong: NewTransaction = {"postings": [{"debit": "bank", "credit": "ann", "amount": amount}]}
    assert code_of(lambda: ledger.post(wrong)) == "invalid_request", amount  # noqa: B023 - It is called at once.
nowhere = Ledger(urls=[os.environ["CLOSED_URL"]], key="ck_none", retry_timeout=0.2)
assert code_of(lambda: nowhere.post(top_up)) == "outcome_unknown"
assert code_of(lambda: nowhere.account("ann")) == "unavailable"

hook = json.loads(os.environ["WEBHOOK"])
sent_at = int(hook["headers"]["Webhook-Timestamp"])
with mock.patch("time.time", return_value=sent_at):
    assert verify_webhook(hook["secret"], hook["headers"], hook["body"].encode())["type"] == "account.created"
    assert code_of(lambda: verify_webhook(hook["secret"], hook["headers"], hook["body"] + " ")) == "invalid_signature"
    assert code_of(lambda: verify_webhook("", hook["headers"], hook["body"])) == "invalid_signature"
with mock.patch("time.time", return_value=sent_at + 600):
    assert code_of(lambda: verify_webhook(hook["secret"], hook["headers"], hook["body"])) == "invalid_signature"
