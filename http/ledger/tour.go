package ledger

import "coffer/http/api"

// introduce adds the tour and the notes that a developer sees first. The tour opens the same accounts
// and sends the same idempotency keys each time, so it can be repeated in one ledger.
func introduce(surface *api.Surface) {
	const key = api.LedgerKeyName
	open := func(say, name, kind string) api.Step {
		return api.Step{Say: say, Method: "POST", Path: Prefix + "/accounts", As: key, Body: `{"name":"` + name + `","type":"` + kind + `","currency":"EUR"}`}
	}
	surface.Featured = true
	surface.Webhooks.Signature = "The signature is that of Standard Webhooks: HMAC-SHA-256 over the id, the timestamp and the raw body, joined by dots. " +
		"Its key is what follows whsec_ in your secret, decoded from base64."
	surface.Webhooks.Retries = "A failed event is sent again with growing delays until it arrives, however long that takes. " +
		"To end the retries of one event, respond with status 410."
	surface.Tour = []api.Step{
		open("The money at the bank is an asset.", "bank", "asset"),
		open("What you owe Ann is a liability.", "customers:ann", "liability"),
		open("So is what you owe the bakery.", "merchants:bakery", "liability"),
		open("Your fees are revenue.", "fees", "revenue"),
		{Say: "Ann pays in 100.00 EUR (amounts are minor units).", Method: "POST", Path: Prefix + "/transactions", As: key, Key: "tour-top-up-1",
			Body: `{"postings":[{"debit":"bank","credit":"customers:ann","amount":10000}]}`},
		{Say: "Ann pays 40.00 EUR, split between the bakery and your fee. Both postings happen, or neither.",
			Method: "POST", Path: Prefix + "/transactions", As: key, Key: "tour-order-1",
			Body: `{"description":"Order 17","postings":[{"debit":"customers:ann","credit":"merchants:bakery","amount":3800},{"debit":"customers:ann","credit":"fees","amount":200}]}`},
		{Say: "A hold reserves 30.00 EUR of the rest for a cake.", Method: "POST", Path: Prefix + "/holds", As: key, Key: "tour-hold-1",
			Body: `{"debit":"customers:ann","credit":"merchants:bakery","amount":3000}`, Keep: "HOLD", Member: "id"},
		{Say: "The cake costs 25.00 EUR. Capturing that frees the other 5.00.", Method: "POST", Path: Prefix + "/holds/$HOLD/capture", As: key,
			Key: "tour-capture-1", Body: `{"amount":2500}`},
		{Say: "Ann has 35.00 EUR left.", Method: "GET", Path: Prefix + "/accounts/customers:ann", As: key},
	}
}

// otherAPIs is appended to the description in the OpenAPI document. It introduces the other APIs, because this document is the
// first one that the API browser shows.
const otherAPIs = `

Start here unless one of the five ready-made products fits. The top bar leads to those that this server offers.

* **AEVION**: consumers' wallets, with transfers, merchants, reputation, votes and charity.
* **Qash**: accounts for the users of fintech partners, with identity checks and currency exchange.
* **VaultsPay**: a card programme, with controls, authorizations and disputes.
* **VirtuOZ**: escrow with compliance, content, a helpdesk and crypto custody.
* **MyPayVerse**: deposits and payouts of an ERC-20 token.`
