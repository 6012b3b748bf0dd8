package manual

import (
	"math"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	vaultspay "coffer/http/vaultspay/access"
	virtuoz "coffer/http/virtuoz/wire"
	"coffer/node/command/risk"
)

func ledgerAPILimits(p *page) {
	p.limits("The ledger API")
	p.count("Sum of the debits of an account, and likewise of its credits, in minor units", math.MaxInt64)
	p.count("Bytes in the name of an account", book.MaxName)
	p.count("Rows that the API examines for one page of a list", ledger.MaxExamined)
	p.count("Captures that a hold lists, which are the latest ones", book.MaxCaptures)
	p.count("Webhooks of a ledger", outbox.MaxEndpoints)
	p.count("API keys of a ledger, and likewise of all built-in ledgers together", identity.MaxKeys)
	p.count("Bank accounts of all ledgers together", payment.MaxBindings)
}

func paymentAPILimits(p *page) {
	p.limits("The payment APIs")
	p.count("AEVION: card charges that one owner reports as fraud within 180 days", mask.MaxReports)
	p.count("AEVION: rows of a file for `coffer risk train`", risk.MaxCharges)
	p.count("VaultsPay: credentials of an app", identity.MaxAppKeys)
	p.count("VaultsPay: refresh tokens of a credential", client.MaxTokens)
	p.count("VaultsPay: contacts of a user", transfer.MaxContacts)
	p.count("VaultsPay: decrypted keys of encrypted requests that a node caches", vaultspay.MaxKeptKeys)
	p.size("VirtuOZ: size of an uploaded file", virtuoz.MaxFile)
	p.count("VirtuOZ: files of one party in a dispute", escrow.MaxEvidence)
	p.count("VirtuOZ: entries that each side writes in a helpdesk ticket", ticket.MaxEntries)
	p.storeSpan("VirtuOZ: time without a report from the signer about a blockchain, before a warning", custody.MaxSilence)
	p.storeSpan("VirtuOZ: time since staff last gave their second factor, for a decision on money", rbac.Fresh)
	p.count("MyPayVerse: people and keys with access to one customer", access.MaxGrants)
	p.count("MyPayVerse: open payouts of a customer", hotwallet.MaxOpen)
	p.count("MyPayVerse: allowed payout destinations of a customer", hotwallet.MaxDestinations)
}
