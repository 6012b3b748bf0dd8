package contract

import (
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

// stories say for each surface what its users did yesterday. Each returns what they do today, while
// yesterday is in an archive that cannot be read.
var stories = map[string]func(*business) (today func()){
	"aevion": aevionStory, "qash": qashStory, "vaultspay": vaultsPayStory, virtuoz: virtuOZStory, mypayverse: myPayVerseStory, "ledger": ledgerStory,
}

func aevionStory(b *business) (today func()) {
	const at = "POST /api/qpaynet"
	b.does("ann", at+"/webhook-subs", `{"url":%q}`, b.hook()).id("id")
	b.does("bob", at+"/webhook-subs", `{"url":%q,"events":["refund.issued"]}`, b.hook())
	purse, till := b.does("ann", at+"/wallets", `{}`).id("id"), b.does("bob", at+"/wallets", `{}`).text("id")
	deposit := b.does("ann", at+"/deposit", `{"walletId":%q,"amountKzt":100000}`, purse).text("transactionId")
	const transfer = `{"fromWalletId":%q,"toWalletId":%q,"amountKzt":500,"paymentRef":%q}`
	b.does("ann", at+"/transfer", transfer, purse, till, "yesterday").id("transactionId")
	const payout = `{"walletId":%q,"amountKzt":1000,"method":"card","destination":"4400 4301 2345 6789"}`
	b.does("ann", at+"/payouts", payout, purse) // This one is decided in the console.
	approved, rejected := b.does("ann", at+"/payouts", payout, purse).id("id"), b.does("ann", at+"/payouts", payout, purse).text("id")
	request := b.does("bob", at+"/requests", `{"toWalletId":%q,"amountKzt":50}`, till).id("token")
	pan := b.does("ann", "POST /api/qmaskcard/masks", `{"label":"Books","currency":"KZT","spendLimitCents":900000,"walletId":%q,"ttlHours":24,"kind":"recurring"}`, purse).text("virtualPan")
	const charge = `{"virtualPan":%q,"amountKzt":20,"merchantName":"Corner Shop"}`
	b.does("shop", "POST /api/qmaskcard/charges", charge, pan).id("id") // The shop has no wallet yet.
	b.does("admin", at+"/admin/refund", `{"txId":%q,"amountKzt":100,"reason":"never arrived"}`, deposit)
	return func() {
		b.does("ann", "POST /api/auth/login", `{"email":"ann@example.org","password":%q}`, apiPassword)
		b.does("ann", at+"/transfer?dryRun=true", transfer, purse, till, "today")
		paid := b.does("ann", at+"/transfer", transfer, purse, till, "today").text("transactionId")
		b.hears("transfer.completed", paid)
		b.does("ann", "GET /api/qpaynet/transactions?limit=1", "")
		b.does("ann", "GET /api/qpaynet/transactions/"+paid, "")
		b.does("ann", "GET /api/qpaynet/me/dashboard", "").text("recentTransactionsIncomplete")
		b.does("ann", at+"/requests/"+request+"/pay", `{"fromWalletId":%q}`, purse)
		b.does("shop", at+"/wallets", `{}`)
		b.does("shop", "POST /api/qmaskcard/charges", charge, pan)
		b.does("admin", at+"/admin/payouts/"+approved+"/approve", `{}`)
		b.hears("payout.approved", approved)
		b.does("admin", at+"/admin/payouts/"+rejected+"/reject", `{"reason":"the card has expired"}`)
		b.hears("payout.rejected", rejected)
		b.does("ann", at+"/payouts", payout, purse)
		b.does("cleo", at+"/deposit", `{"walletId":%q,"amountKzt":100}`, b.does("cleo", at+"/wallets", `{}`).text("id"))
	}
}

func qashStory(b *business) (today func()) {
	const at = "POST /api/v1/user"
	b.does("partner", "PUT /api/v1/partner/webhook", `{"url":%q}`, b.hook())
	const pesos, deposit = `{"description":"pesos","asset":"COP"}`, `{"toAccountId":%q,"amount":2000000,"currency":"COP","provider":"irisbank","description":"Top-up"}`
	anns := b.does("ann", at+"/accounts", pesos).id("id")
	b.does("ann", at+"/deposit", deposit, anns).id("id")
	const payout = `{"transactionId":"4c2b0d53-8d9e-4d0f-8f2b-0a8c6f1b7d2%d","amount":1000,"asset":"COP","destination":{"accountNumber":"00123456789",` +
		`"accountType":"H","bankNumber":"007","ownerName":"Ana Example","ownerDocumentType":"CC","ownerDocumentNumber":"1020304050"}}`
	b.does("ann", at+"/payout", payout, 1).id("paymentId")
	funding := b.does("ana", "POST /api/v1/admin/qash/entries", `{"type":"FUNDING","partnerId":%q,"amount":1000,"asset":"COP","bankReference":"b-1"}`,
		b.joins("partner")).id("data", "entry", "id")
	return func() {
		bobs := b.does("bob", at+"/accounts", pesos).text("id")
		b.does("ann", at+"/deposit", deposit, anns)
		b.hears(b.does("ann", at+"/transfer", `{"toAccountId":%q,"amount":500,"description":"Rent"}`, bobs).text("id"))
		b.does("ann", at+"/payout", payout, 2)
		b.does("ben", "POST /api/v1/admin/qash/entries/"+funding+"/decision", `{"approve":true}`)
		b.hears("b-1")
		b.does("partner", "GET /api/v1/partner/statement?asset=COP&from="+b.node.Now().UTC().AddDate(0, 0, 1).Format(time.DateOnly), "")
	}
}

func vaultsPayStory(b *business) (today func()) {
	b.does("app", "POST /v1/webhooks/endpoints", `{"url":%q}`, b.hook())
	lina := b.does("app", "POST /as/api/v1/users", `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`).id("data", "id")
	b.does("app", "POST /us/api/v1/kyc/personal", `{"userId":%s,"firstName":"Lina","lastName":"Example","dob":"1990-05-04","gender":"FEMALE","nationality":"PAK","countryOfResidence":"PAK"}`, lina)
	b.does("app", "POST /us/api/v1/kyc/addresses", `{"userId":%s,"type":"MAILING","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":"1 Main Street"}`, lina)
	b.does("app", "POST /us/api/v1/kyc/identification", `{"userId":%s,"documents":[{"type":"PASSPORT","number":"P1","issuingCountry":"PAK","expiryDate":"2099-01-01",`+
		`"front":{"fileName":"p.pdf","mimeType":"application/pdf","content":"JVBERi0xLjQK"}}]}`, lina)
	hers := b.does("app", "POST /be/api/v1/accounts", `{"userId":%s,"currencyCode":"AED","accountType":"DIGITAL"}`, lina).id("data", "id")
	b.does("app", "POST /sim/api/v1/account-funding", `{"accountId":%s,"amount":100000,"reference":"first"}`, hers).id("data", "transactionId")
	b.does("app", "POST /pcs/api/v1/cards", `{"cardTierId":1,"customerId":%s,"accountId":%s,"cardType":"VIRTUAL","cardHolderName":"LINA"}`, lina, hers)
	secret := func(name string) string {
		return b.does("app", "POST /pcs/api/v1/get-card-"+name, `{"cardId":1}`).text("data", name)
	}
	pan, expiry, cvv := secret("pan"), secret("expiry"), secret("cvv")
	const authorization = `{"networkReference":%q,"transactionType":"PURCHASE","entryMode":"ECOM","amount":1000,"currencyCode":"AED",` +
		`"merchant":{"name":%[1]q,"mcc":"5411","city":"Dubai","countryCode":"ARE"},"pan":%q,"expiryDate":%q,"cvv":%q,"threeDs":{"status":"Y"}}`
	held := b.does("app", "POST /cn/api/v1/authorizations", authorization, "yesterday", pan, expiry, cvv).id("data", "id")
	credit := b.does("app", "POST /be/api/v1/bank-entries", `{"type":"CREDIT","accountId":%s,"bankReference":"B1","valueDate":"2026-05-04","narration":"By wire",`+
		`"amount":1000,"currencyCode":"AED"}`, hers).text("data", "id")
	return func() {
		b.does("app", "POST /cn/api/v1/authorizations", authorization, "at-noon", pan, expiry, cvv)
		b.hears(`"at-noon"`)
		b.does("app", "POST /cn/api/v1/clearings", `{"networkReference":"clear-1","authorizationId":%s,"amount":400,"final":false}`, held)
		b.does("app", "POST /cn/api/v1/reversals", `{"networkReference":"reverse-1","originalReference":"yesterday","amount":100}`)
		b.does("second", "POST /be/api/v1/bank-entries/"+credit+"/decision", `{"status":"APPROVED","remarks":"Seen"}`)
	}
}

func virtuOZStory(b *business) (today func()) {
	const at = "POST /api/v1"
	dora := b.joins("dora")
	b.joins("emil")
	funded := func() string {
		id := b.does("dora", at+"/escrow", `{"title":"Equipment","amount":"100.00","currency":"USD","counterparty_email":"emil@example.org"}`).id("escrow_id")
		b.does("dora", at+"/escrow/"+id+"/fund", `{}`)
		return id
	}
	delivered, disputed := funded(), funded()
	b.does("emil", at+"/escrow/"+disputed+"/dispute", `{"reason":"payment_withheld","description":"Delivered."}`)
	// A session of staff that began yesterday has ended for the API, though not for the log.
	staff := memberAccount(b.t, b.node, "operator").Vars
	clerk := fsm.Actor{Kind: fsm.User, Tenant: virtuoz, ID: staff["operator"], Session: staff["operatorSession"]}
	credit := string(submit(b.t, b.node, clerk, funds.Enter, funds.Entry{User: store.ID(dora), Amount: 500, Currency: "EUR", External: "W-1"}).ID)
	b.ids = append(b.ids, dora, credit)
	memberAccount(b.t, b.node, "compliance")
	return func() {
		b.does("dora", at+"/auth/login", `{"email":"dora@example.org","password":%q}`, apiPassword)
		b.does("dora", at+"/escrow/"+delivered+"/release", `{}`)
		b.does("compliance2", at+"/escrow/"+disputed+"/dispute/resolve", `{"outcome":"refund_to_buyer","note":"Nothing has arrived."}`)
		b.does("compliance2", at+"/admin/transactions/"+credit+"/resolve", `{"outcome":"approved","note":"Checked"}`)
		funded()
	}
}

func myPayVerseStory(b *business) (today func()) {
	const at = "POST /api/v1"
	acme := b.does("admin", at+"/customers/create", `{"name":"Acme","rpcUrl":"https://bsc-dataseed.binance.org/"}`).id("result", "customerId")
	b.does("admin", "PATCH /api/v1/customers/"+acme, `{"webhookUrl":%q}`, b.hook())
	b.does("admin", at+"/customers/wallet", `{"userId":"u1","customerId":%q}`, acme)
	withdraw := func(amount int) made {
		const payout = `{"walletAddress":"0x1234567890abcdef1234567890abcdef12345678","userId":"u1","customerId":%q,"amount":%d}`
		return b.does("admin", at+"/assetsTransaction/WithdrawAsset", payout, acme, amount)
	}
	withdraw(1).id("result", "_id")
	large := withdraw(500).id("result", "_id")
	return func() {
		b.hears(withdraw(2).text("result", "_id"))
		b.does("admin2", at+"/assetsTransaction/withdraw/approve", `{"transactionId":%q,"approve":true}`, large)
	}
}

func ledgerStory(b *business) (today func()) {
	const at = "POST /ledger/v1"
	b.does("shop", at+"/webhooks", `{"url":%q}`, b.hook())
	b.does("shop", at+"/accounts", `{"name":"bank","type":"asset","currency":"EUR"}`)
	b.does("shop", at+"/accounts", `{"name":"ann","type":"liability","currency":"EUR"}`).id("name")
	const deposit, hold = `"postings":[{"debit":"bank","credit":"ann","amount":1000}]}`, `{"debit":"ann","credit":"bank","amount":300}`
	old := b.does("shop", at+"/transactions", `{"date":"2025-01-06","reference":"yesterday",`+deposit).id("id")
	captured, released := b.does("shop", at+"/holds", hold).id("id"), b.does("shop", at+"/holds", hold).text("id")
	return func() {
		b.does("shop", at+"/transactions?dryRun=true", `{"reference":"today",`+deposit)
		b.hears(b.does("shop", at+"/transactions", `{"reference":"today",`+deposit).text("id"))
		b.does("shop", at+"/holds/"+captured+"/capture", `{}`)
		b.hears("hold.captured", captured)
		b.does("shop", at+"/holds/"+released+"/release", `{}`)
		b.does("shop", "GET /ledger/v1/accounts/ann/statement?from=2025-02-01", "")
		if status, answer := b.ask("shop", http.MethodPost, "/ledger/v1/transactions/"+old+"/reverse", `{}`); status != http.StatusServiceUnavailable {
			b.t.Errorf("the reversal of an archived transaction answers %d %s", status, answer)
		}
	}
}
