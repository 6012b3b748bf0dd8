package staff

import (
	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

// outcomes are the words for the decisions on a transaction.
var outcomes = []struct {
	funds.Outcome
	verb   string
	effect console.HTML
}{
	{funds.Approve, "Approve", "The money moves with the last required approval."},
	{funds.Decline, "Decline", "No money moves, and any amount held for this transaction is released."},
	{funds.Clear, "Clear", "The flag is removed, and any amount held because of it is released."},
	{funds.Reverse, "Reverse", "The transaction is reversed in the ledger only. Nothing is sent to a bank or a blockchain. This cannot be undone."},
}

func resolveActs(v *console.Visit, t *funds.Transaction) (acts []console.Ask) {
	if !may(v, rbac.ResolveTransaction) {
		return nil
	}
	sum := console.Sum(t.Amount, t.Currency)
	for _, o := range outcomes {
		isWriteOff := o.Outcome == funds.Reverse && funds.WriteOffTakesTwo(v.View)
		isBarred := v.Is(t.Askers()...) || t.Approvals.Call == string(o.Outcome) && awaitsOthers(v, t.Approvals)
		if isWriteOff {
			isBarred = t.WriteOff.Call == string(o.Outcome) && awaitsOthers(v, t.WriteOff)
		}
		if isBarred || !t.Allows(v.View, o.Outcome, v.Now()) {
			continue
		}
		acts = append(acts, console.Ask{
			Open: o.verb + "…", Question: o.effect, Fields: []console.Field{note("Only staff see this note.")}, Button: o.verb + " " + sum, Grave: o.Outcome == funds.Reverse,
			Request: console.Post(route("/admin/transactions/%v/resolve", t.ID), body{"outcome": o.Outcome}),
			Counts:  isWriteOff || !t.Submitted() && (o.Outcome == funds.Approve || o.Outcome == funds.Decline),
			Done:    console.Text("<b>%v %v.</b>", console.Words(o.Outcome), console.Link(path("transactions", t.ID), sum)), Refused: "Not " + string(o.Outcome),
		})
	}
	return acts
}

// addWriteOff says who has asked to reverse a transaction or to mark it as paid, if that waits for a second person.
func addWriteOff(v *console.Visit, t *funds.Transaction, c *console.Card) {
	if !t.WriteOff.Waits() {
		return
	}
	wanted := console.HTML("to reverse this transaction")
	if reference, isMatch := t.ProposedMatch(); isMatch {
		wanted = console.Text("to mark this payout as paid, with the bank’s reference %v", console.Mono(reference))
	}
	first := t.WriteOff.By[0]
	c.Note = console.Text("%v asked %v %v. That happens once another staff member does the same.", person(v, first.User), v.When(first.At), wanted)
}

func flagActs(v *console.Visit, t *funds.Transaction) []console.Ask {
	if flagged(t) || t.Status == funds.Declined || t.Status == funds.Reversed {
		return nil
	}
	return offer(v, rbac.FlagTransaction, console.Ask{
		Open: "Flag…", Question: "Another staff member must then review the transaction. The customer is not notified.",
		Fields: []console.Field{
			{Name: "reason", Label: "Reason", Choices: choices("other", "structuring", "velocity", "sanctions", "fraud", "mismatch")},
			{Name: "hold", Label: "The part of this money that is still in the wallet", Flag: true, Choices: []console.Choice{{Value: "false", Label: "Stays available"}, {Value: "true", Label: "Is held"}}},
			note("Only staff see this note."),
		},
		Button: "Flag the transaction", Request: console.Post(route("/admin/transactions/%v/flag", t.ID), nil),
		Done: "<b>Flagged the transaction.</b>", Refused: "Not flagged",
	})
}

func reconcileActs(v *console.Visit, t *funds.Transaction) []console.Ask {
	if t.Status != funds.Posted && !t.Submitted() || t.Reconciliation.Status == funds.Matched || t.Reference.Type == funds.OfEscrow {
		return nil
	}
	return offer(v, rbac.ReconcileTransaction, console.Ask{
		Open: "Reconcile…", Question: "Enter the line from the bank statement. If it matches, a payout is marked as settled. If it differs, the transaction is flagged for review.",
		Fields: []console.Field{
			{Name: "external_reference", Label: "Bank’s reference"}, {Name: "external_amount", Label: "Amount", Hint: amountHint, CurrencyIn: "external_currency", Decimal: true},
			{Name: "external_currency", Label: "Currency", Value: t.Currency, Choices: append(currencies(false), currencies(true)...)}, {Name: "value_date", Label: "Value date", Type: "date"},
		},
		Button: "Compare with the statement", Request: console.Post(route("/admin/transactions/%v/reconcile", t.ID), nil), Counts: t.Submitted(),
		Done: "<b>Compared the transaction with the statement line.</b>", Refused: "Not compared",
	})
}

const amountHint = "Such as 1250.50"

func suspenseActs(v *console.Visit, t *funds.Transaction, suggested store.ID) []console.Ask {
	waiting := t.InSuspense(v.View)
	if waiting == 0 {
		return nil
	}
	return entryActs(v, "Credit to a customer…", body{"type": funds.ManualCredit, "source_tx_id": t.ID, "currency": t.Currency},
		console.Field{Name: "user_id", Label: "Id of the customer", Value: string(suggested)},
		console.Field{Name: "amount", Label: "Amount in " + t.Currency, Value: money.Editable(waiting, t.Currency), Currency: t.Currency, Decimal: true})
}

func ownMoneyActs(v *console.Visit, t *funds.Transaction) []console.Ask {
	if !t.MayBeOwn(v.View) {
		return nil
	}
	return offer(v, rbac.EnterTransaction, console.Ask{
		Open: "Book as interest or capital…", Question: "The money then counts as the company’s own, not as owed to a customer. It is booked once another staff member approves the entry.",
		Fields: []console.Field{
			{Name: "type", Label: "Type", Choices: choices(funds.Interest, funds.Capital)},
			{Name: "description", Label: "Why this is not customer money", Hint: "Only staff see this."},
		},
		Button: "Book as company money", Request: console.Post(route("/admin/transactions/%v/own-money", t.ID), nil),
		Done: "<b>Made the entry.</b> Another staff member must approve it.", Refused: "Not entered", Then: path("transactions") + "?status=" + waitingStatus,
	})
}

func manualActs(v *console.Visit, customer store.ID) []console.Ask {
	return entryActs(v, "Manual entry…", body{"user_id": customer},
		console.Field{Name: "type", Label: "Type", Choices: choices(funds.ManualCredit, funds.ManualDebit)},
		console.Field{Name: "amount", Label: "Amount", Hint: amountHint, CurrencyIn: "currency", Decimal: true},
		console.Field{Name: "currency", Label: "Currency", Choices: currencies(false)})
}

// entryActs offer a manual entry, with fields for what is not known.
func entryActs(v *console.Visit, open string, known body, fields ...console.Field) []console.Ask {
	return offer(v, rbac.EnterTransaction, console.Ask{
		Open: open, Question: "The entry is booked once another staff member approves it. For a debit, the amount is held until then.",
		Fields: append(fields,
			console.Field{Name: "external_reference", Label: "Bank’s reference", Hint: "Each bank reference can be used only once."},
			console.Field{Name: "description", Label: "Description", Hint: "The customer will see this description."}),
		Button: "Make the entry", Request: console.Post(route("/admin/transactions"), known),
		Done: "<b>Made the entry.</b> Another staff member must approve it.", Refused: "Not entered", Then: path("transactions") + "?status=" + waitingStatus,
	})
}
