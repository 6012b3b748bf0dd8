package staff

import (
	"iter"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

// unclaimedTokens are those of a customer that has lost its people.
type unclaimedTokens struct {
	unclaimed.Money
	customer treasury.Customer
}

func unclaimedQueue() console.Queue {
	return console.QueueOf[unclaimedTokens]{
		Kind: "Unclaimed money", Roles: []string{administrator}, Rows: unclaimedRows, Fill: fillUnclaimed,
		Value: func(_ *console.Visit, t unclaimedTokens) console.Value { return console.ValueOf(t.Amount, t.Currency) },
		Matter: func(_ *console.Visit, t unclaimedTokens) console.Matter {
			return console.Matter{ID: t.Account, Since: t.Since}
		},
		Head: func(_ *console.Visit, t unclaimedTokens) console.Card {
			return console.Card{
				Title: console.Text("Unclaimed money: %v", t.customer.Profile.Name), Sum: console.Amount(t.Amount, t.Currency),
				Asked: console.Text("The customer cannot use this money, because %v.", t.Cause),
			}
		},
	}
}

func unclaimedRows(v *console.Visit) iter.Seq2[store.Cursor, unclaimedTokens] {
	return func(yield func(store.Cursor, unclaimedTokens) bool) {
		for m := range unclaimed.All(v.View, identity.MyPayVerse) {
			c, err := treasury.Get(v.View, v.Actor(), m.Account, access.Own)
			if err == nil && !yield(nil, unclaimedTokens{m, c}) {
				return
			}
		}
	}
}

// fillUnclaimed does not name a hold, because this console never tells of screening.
func fillUnclaimed(v *console.Visit, t unclaimedTokens, card *console.Card) {
	c, h := t.customer, t.customer.Custody
	payable := h.Payable(v.View)
	card.Facts = console.Facts{console.F("Customer", customerLink(c)), console.F("Free in the hot wallet", sum(c, payable))}
	card.Check(true, "The customer’s staff may regain access to the account. Pay the tokens out only if your business with this customer has ended.", "")
	card.Check(h.Standing(v.View).Waiting > 0, "A payout of this customer is already pending approval.", "")
	card.Check(len(h.Settings.Destinations) > 0, "Payouts can go only to the customer’s allowed destination addresses.", "")
	checkTroubles(h, card)
	if t.Hold(v.View, v.Now()) != "" {
		card.Note = "No further payout is possible at the moment."
		return
	}
	card.Note = "Sweep the deposit addresses first, which moves their tokens to the hot wallet. Retired hot wallets are swept automatically."
	card.Acts = []console.Ask{sweepAct(h)}
	amount, fits := payable.Ledger(int(h.Chain.Decimals), custody.TokenDecimals, ledger.Down)
	if fits && amount > 0 {
		card.Acts = append(card.Acts, unclaimedPayout(v, h.ID, amount, t.Currency))
	}
}

// unclaimedPayout names its asker as the user, so that it counts in the totals of none of the customer's users.
func unclaimedPayout(v *console.Visit, customer string, amount ledger.Amount, currency string) console.Ask {
	ask := console.Ask{
		Open: "Pay out…", Question: "The customer has not ordered this payout. It needs approval, whatever its amount.",
		Fields: []console.Field{
			{Name: "amount", Label: "Amount in tokens", Value: money.Editable(amount, currency), Currency: currency, Decimal: true},
			{Name: "walletAddress", Label: "Address"},
		},
		Request: console.Post("/api/v1/assetsTransaction/WithdrawAsset", body{"customerId": customer, "userId": wire.ID(store.ID(v.Actor().ID))}),
		Button:  "Request the payout", Done: "<b>Requested the payout.</b>", Refused: "Not requested",
	}
	if legacySendsUnclaimedTokensAlone(v.View) {
		ask.Question = "The customer has not ordered this payout. If it is within the customer’s limits, it is sent immediately."
	}
	return ask
}
