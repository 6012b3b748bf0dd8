package manual

import (
	"testing"

	"github.com/dustin/go-humanize"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	banklink "coffer/fsm/payment/link"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/egress"
	"coffer/http/api/secret"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/monitor"
	vaultspay "coffer/http/vaultspay/access"
	virtuoz "coffer/http/virtuoz/wire"
	"coffer/ledgerchain"
)

func TestTheReferenceOfLimitsIsCurrent(t *testing.T) {
	var p page
	section := func(heading string) {
		p.printf("\n## %s\n", heading)
		p.table("what", "at most")
	}
	count := func(what string, most int64) { p.row(what, humanize.Comma(most)) }
	size := func(what string, most uint64) { p.row(what, humanize.IBytes(most)) }

	section("Requests")
	requestLimits(&p)
	count("An integer in JSON", binding.MaxInteger)
	count("Streams of one HTTP/2 connection", api.MaxStreams)
	size("Password, unless its API allows less", secret.MaxPassword)

	section("Money")
	count("One amount, in minor units", int64(ledger.MaxAmount))
	size("Content of one entry of the chain", ledgerchain.MaxPayload)
	count("Transfers in one batch", wallet.MaxTransfers)
	count("Payouts in a file for the bank, and outcomes in one from it", payment.MaxBatch)
	size("A file from the bank, or all that its ZIP unpacks to", statement.MaxBytes)
	size("Such a ZIP as it is packed", statement.MaxArchiveBytes)
	count("Files in such a ZIP", statement.MaxMembers)
	count("Statements in a file from the bank", statement.MaxStatements)
	count("Entries and their parts in a file from the bank", statement.MaxLines)
	count("Links to banks", banklink.MaxLinks)
	count("Cut-offs of a link", banklink.MaxCutoffs)
	count("Its closed days", banklink.MaxClosedDays)
	size("Its bank's OpenPGP key", banklink.MaxBankKey)
	count("Held and refused files that it lists", banklink.MaxWaiting)
	count("Confirmed batches, and imported files, that it lists", admin.LinkListed)
	size("One row, record or XML token of such a file", statement.MaxRow)
	count("Nesting of its XML", statement.MaxDepth)
	count("Characters that are kept of a payer's text", statement.MaxText)

	section("Screening")
	count("Lists", screening.MaxLists)
	size("Files of one list, unpacked", list.MaxBytes)
	count("Entries of one list", list.MaxEntries)
	count("Names, dates of birth and identifiers of one list", list.MaxAllFacts)
	size("All names of one list", list.MaxAllNames)
	count("Names of one entry, and likewise its dates of birth and its identifiers", list.MaxFacts)
	size("One entry in XML, or OFAC's remarks on one", list.MaxEntryBytes)
	size("One row or XML token of a list", statement.MaxRow)
	count("Nesting of a list's XML", statement.MaxDepth)
	count("Elements, attributes and comments of a list's XML", list.MaxMarkup)
	count("Characters of a listed name", list.MaxName)
	count("Characters of a name in coffer screening check", admin.MaxNameChars)
	count("Rules of monitoring", monitor.MaxRules)
	count("Latest entries of a customer that a rule looks at, payments or not", monitor.MaxPayments)
	count("Entries in a proof of screening", cases.MaxEvidence)

	section("Users")
	count("Sessions of a user; a new one replaces an old one", identity.MaxSessions)
	count("API keys of one owner", identity.MaxKeys)
	count("Identity checks that are kept for a user", kyc.MaxCases)
	count("Documents in one identity check", kyc.MaxDocuments)

	section("Outgoing calls")
	count("Webhook subscriptions of a user", outbox.MaxSubscriptions)
	count("Webhooks that wait for one subscription", outbox.MaxWaiting)
	size("Response that Coffer reads from another server", egress.MaxBody)
	count("Witnesses", checkpoint.MaxWitnesses)

	section("Single APIs")
	count("VaultsPay: credentials of an app", identity.MaxAppKeys)
	count("VaultsPay: refresh tokens of a credential", client.MaxTokens)
	count("VaultsPay: contacts of a user", transfer.MaxContacts)
	count("VaultsPay: unwrapped keys that a node keeps", vaultspay.MaxKeptKeys)
	size("VirtuOZ: an uploaded file", virtuoz.MaxFile)
	count("VirtuOZ: files of one party in a dispute", escrow.MaxEvidence)
	count("VirtuOZ: entries of one side in a ticket", ticket.MaxEntries)
	count("MyPayVerse: people and keys of a customer", access.MaxGrants)
	count("MyPayVerse: open payouts of a customer", hotwallet.MaxOpen)
	count("MyPayVerse: allowed destinations of a customer", hotwallet.MaxDestinations)
	p.expectIn(t, "limits.md")
}
