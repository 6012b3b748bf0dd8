package staff

import (
	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/money"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
)

// offerUnclaimed adds the ways out that only VirtuOZ has to the card of unclaimed money.
func offerUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	if source := funds.SourceOf(v.View, m.Account); source.ID != "" {
		c.Facts = append(c.Facts, console.F("Came with", linkTo("transactions", source.ID)))
		c.Check(m.Owner == "", "If this money belongs to a customer, open its transaction and credit it to the customer there", "")
	}
	if m.Exit == unclaimed.ToParties {
		contract, _ := escrow.Get(v.View, m.Account)
		fillContract(v, contract, c)
		c.Note = "Resolve the contract first. The money then moves to a wallet, where it is listed as unclaimed. " + console.Link(path("contracts", contract.ID), "Open the contract")
	}
	if m.Exit == unclaimed.ToChain {
		c.Acts = offer(v, rbac.EnterTransaction, unclaimedWithdrawal(m))
	}
}

// checkUnclaimed tells those who sign that staff have ordered a withdrawal, and what has changed since.
func checkUnclaimed(v *console.Visit, w *custody.Withdrawal, t *funds.Transaction, c *console.Card) {
	c.Check(true, console.Text("This is unclaimed money. %v ordered the withdrawal on the owner’s behalf", nameOf(v, w.AskedBy)), "")
	c.Check(!funds.IsShutOut(v.View, w.User), "The owner can use the account again, so the money is no longer unclaimed. Roll back this withdrawal", "")
	source, _ := funds.Get(v.View, t.PaidFrom)
	c.Check(source.IsRecalled(v.View), "The deposit that this money came from was recalled. Roll back this withdrawal", "")
	if w.Status.State() == custody.Requested {
		c.Lapsed(approval.LapseOf(v.View, w.AskedBy, rbac.EnterTransaction.Roles...))
	}
}

func unclaimedWithdrawal(m *unclaimed.Money) console.Ask {
	coin, _ := asset.Find(m.Currency)
	return console.Ask{
		Open: "Withdraw…", Question: "The owner of the money has not ordered this withdrawal. It has no fee, and is sent once other staff members have signed it.",
		Fields: []console.Field{
			{Name: "amount", Label: "Amount in " + m.Currency, Value: money.Editable(m.Free, m.Currency), Currency: m.Currency, Decimal: true},
			{Name: "network", Label: "Network", Choices: choices(coin.Networks...)},
			{Name: "to_address", Label: "Address"},
			{Name: "beneficiary.name", Label: "Beneficiary’s name"},
			{Name: "beneficiary.vasp", Label: "Beneficiary’s VASP", Optional: true},
			{Name: "note", Label: "Why the beneficiary is entitled to it", Hint: "The owner can read this too."},
		},
		Button: "Order the withdrawal", Request: console.Post(path("unclaimed-coins", "withdraw"), body{"account": m.Account, "asset": m.Currency}),
		Done: "<b>Ordered the withdrawal.</b> Another staff member must sign it.", Refused: "Not ordered",
	}
}
