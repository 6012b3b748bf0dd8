package staff

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// addEntry shows what the approval of a waiting manual entry would post, or why it cannot be approved. Its author can withdraw it.
func addEntry(v *console.Visit, t *funds.Transaction, c *console.Card) {
	if !t.Type.Manual() || t.Status != funds.Pending {
		return
	}
	if t.Source == "" && t.Staleness(v.View) == "" {
		v.CheckLine(identity.VirtuOZ, console.Line{External: t.External, Debit: t.Type == funds.ManualDebit, Amount: t.Amount, Currency: t.Currency}, c)
		if t.Type == funds.ManualCredit {
			v.CheckNotBooked(t.CreditByHand(), c)
		}
	}
	refusal := v.Console().Preview(v.View, v.Now(), func(ctx *fsm.Context) error {
		effects, err := t.TryApproval(ctx)
		c.Blocks = append(c.Blocks, tasks.EffectBlocks(v, &effects)...)
		return err
	})
	switch staleness := t.Staleness(v.View); {
	case staleness == funds.HasTwin:
		c.BarApproval(console.Text("This entry cannot be approved: transaction %v has already moved the same amount for this customer. If that was a different payment, make a new entry", linkTo("transactions", t.Twin)))
	case staleness == funds.Recalled:
		c.BarApproval("This entry cannot be approved: the bank has recalled the incoming payment that it would credit")
	case staleness == funds.LineBooked:
		c.BarApproval("This entry cannot be approved: the statement line with the same bank reference is already booked")
	case refusal != nil:
		c.BarApproval("This entry cannot be booked now. Its bank reference may already be used, or the money may no longer be available")
	}
	if t.CreatedBy == reader(v) && t.Allows(v.View, funds.Withdraw, v.Now()) {
		c.OwnActs = offer(v, rbac.ResolveTransaction, console.Ask{
			Button: "Withdraw the entry", Done: "<b>Withdrew the entry.</b>",
			Request: console.Post(route("/admin/transactions/%v/resolve", t.ID), body{"outcome": funds.Withdraw, "note": "Withdrawn by its author"}),
		})
	}
}
