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
		c.BarApproval(console.Text("It is stale: %v has moved the same amount for this customer. If that was other money, enter this anew", linkTo("transactions", t.Twin)))
	case staleness == funds.Recalled:
		c.BarApproval("It is stale: the bank has taken this credit back")
	case staleness == funds.LineBooked:
		c.BarApproval("It is stale: the bank’s line with its reference is booked")
	case refusal != nil:
		c.BarApproval("It cannot be booked now. Its reference may be used up, or its money gone")
	}
	if t.CreatedBy == reader(v) && t.Allows(v.View, funds.Withdraw, v.Now()) {
		c.OwnActs = offer(v, rbac.ResolveTransaction, console.Ask{
			Button: "Withdraw the entry", Done: "<b>Withdrew the entry.</b>",
			Request: console.Post(route("/admin/transactions/%v/resolve", t.ID), body{"outcome": funds.Withdraw, "note": "Withdrawn by its author"}),
		})
	}
}
