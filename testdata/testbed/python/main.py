"""Makes each call of the test clock and the test bank."""

import os
from datetime import timedelta

from coffer_ledger import Ledger, Payee, Payer

ledger = Ledger([os.environ["URL"]], os.environ["KEY"])
test = ledger.test()
ledger.open_account({"name": "bank", "type": "asset", "currency": "EUR"})
ledger.open_account({"name": "ann", "type": "liability", "currency": "EUR"})
print(test.bind_bank("bank")[:2])
line = test.deposit({"amount": 900, "text": ledger.bank_reference("ann")["reference"]})
start = test.now()
print((test.advance_to(test.advance(86400) + timedelta(days=2)) - start).days)
payee: Payee = {"name": "Ann", "iban": "DE02120300000000202051", "street": "Am Hof 1", "town": "Bonn", "country": "DE"}
payer: Payer = {"name": "Acme Ltd", "holderType": "business"}
ordered = ledger.order_payout({"reference": "1", "debit": "ann", "amount": 100, "payee": payee, "payer": payer})
assert (ordered["payee"], ordered["payer"]) == (payee, payer)
first = ordered["id"]
second = ledger.order_payout({"reference": "2", "debit": "ann", "amount": 100, "payee": payee})["id"]
for payout in test.submit_payout(first), test.settle_payout(first), test.return_payout(first), test.reject_payout(second, "AC01"):
    print(payout["status"], (payout["reason"] or "-")[:4])
print(test.recall_deposit(line["id"])["amount"])

us = Ledger([os.environ["URL"]], os.environ["US_KEY"])
us.open_account({"name": "bank", "type": "asset", "currency": "USD"})
us.open_account({"name": "ann", "type": "liability", "currency": "USD"})
us.test().bind_us_bank("bank")
us.test().deposit({"amount": 900, "text": us.bank_reference("ann")["reference"]})
bob: Payee = {"name": "Bob", "accountNumber": "7700123", "bankCode": "987654320", "accountType": "savings"}
by_ach = us.order_payout({"reference": "1", "debit": "ann", "amount": 100, "payee": bob, "speed": "same_day"})["id"]
us.test().settle_payout(by_ach)
corrected = us.test().correct_payout(by_ach, {"accountNumber": "7700999"})
correction = corrected["correction"]
print(corrected["speed"], corrected["traceNumber"], correction and correction["accountNumber"])

ledger.open_account({"name": "bank:new", "type": "asset", "currency": "EUR"})
ledger.open_account({"name": "bob", "type": "liability", "currency": "EUR"})
iban = test.bind_bank_account({"bankAccount": "new", "account": "bank:new"})
assert ledger.bank_reference_at("bob", "new")["iban"] == iban
print(*(bank["name"] for bank in ledger.bank_accounts() if not bank["accounts"][0]["default"]))
virtual = ledger.set_virtual_account("bob", {"number": "va-7700 123", "bankAccount": "new"})
assert ledger.virtual_account("bob", "new") == virtual
credit = test.deposit({"amount": 500, "virtualAccount": virtual["number"]})
print(credit["bankAccount"], credit["account"], credit["creditorAccount"])
ledger.remove_virtual_account("bob", "new")
assert test.deposit({"amount": 1, "virtualAccount": virtual["number"], "bankAccount": "new"})["status"] == "waiting"
ledger.order_payout({"reference": "3", "debit": "bob", "amount": 100, "payee": payee, "bankAccount": "new"})
for payout in ledger.payouts({"bankAccount": "new"}):
    print(payout["reference"], test.settle_payout(payout["id"])["bankAccount"])
moved = test.transfer({"from": "new", "to": "main", "amount": 300})
assert moved["debit"]["transactionId"] == moved["credit"]["transactionId"]
for figures in ledger.reconciliation()["items"][0]["bankAccounts"]:
    print(figures["name"], figures["bank"])
