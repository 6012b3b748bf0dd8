package books

import (
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/payee"
	"coffer/http/personal"
	"coffer/store"
)

func approvalOf(p *payment.Payment) clerk.Task {
	return clerk.TaskOf(p.Tenant, book.ApprovePayout, book.OfPayout{ID: p.ID})
}

func rejectionOf(p *payment.Payment) clerk.Task {
	return clerk.TaskOf(p.Tenant, book.RejectPayout, book.OfPayout{ID: p.ID})
}

// payoutActs are those that a payout's state allows a treasurer.
func payoutActs(v *console.Visit, p *payment.Payment) (acts []console.Ask) {
	if !tasks.May(v, book.ApprovePayout) || p.Held(v.View) {
		return nil
	}
	if p.InDoubt() {
		return []console.Ask{outcomeAsk(v, p, "It was paid…", false), outcomeAsk(v, p, "It was not paid…", true)}
	}
	if p.Status == payment.Requested && !p.Waits(v.View) {
		acts = append(acts, desk.Ask(v, "Approve…", approvalOf(p), tasks.NoteField("Note", true)))
	}
	if !p.Undispatched() {
		return nil
	}
	address := clerk.TaskOf(p.Tenant, payment.SupplyAddress, payment.Addressed{Tenant: p.Tenant, Payout: p.ID})
	return append(acts,
		desk.Ask(v, "Reject…", rejectionOf(p), tasks.NoteField("Reason", false)),
		desk.AskAt(v, "/address", "Supply an address…", address, console.AddressFields("address")...),
	)
}

func outcomeAsk(v *console.Visit, p *payment.Payment, open string, returned bool) console.Ask {
	t := clerk.TaskOf(p.Tenant, payment.ImportOutcomes, payment.Outcomes{Tenant: p.Tenant, Rows: []payment.Outcome{{Payout: p.ID, Returned: returned}}})
	reference := console.Field{Name: "reference", Label: "The bank’s reference", Hint: "That of its written answer, or of the debit."}
	return desk.AskAt(v, "/outcome", open, t, reference, tasks.NoteField("How the bank has confirmed it", false))
}

// fillPayout adds who gets a payout, and from which account.
func fillPayout(v *console.Visit, p *payment.Payment, c *console.Card) {
	to := personal.Value[payment.BankAccount](v.People, p.Destination)
	c.Facts = append(c.Facts,
		console.F("Payee", to.Owner), console.F("Payee’s account", to.Number), console.F("BIC", to.BIC), console.F("Address", to.Address.String()),
		console.F("Text", console.Typed(to.Note)), console.F("From", statementLink(v, p.Wallet)), console.F("Payout", payoutLink(v, p.ID)),
	)
	c.Check(p.Held(v.View), "It waits for screening", "")
	c.Check(!p.Held(v.View) && p.Undispatched() && p.Waits(v.View), "Its account is frozen", "")
	c.Check(p.InDoubt(), "The bank’s report leaves open whether it pays. Ask the bank, and never guess", "")
	v.CheckLeftOut(p.Tenant, p.ID, c)
}

// aboutPayout is the part of a description that all tasks about a payout share.
func aboutPayout(v *console.Visit, id store.ID, title string) (payment.Payment, tasks.Description) {
	p, _ := payment.LedgerPayout(v.View, id)
	return p, tasks.Description{
		Title: title + " " + p.Out.Reference + " of " + p.Tenant, Value: console.PaymentValue(v, p),
		Fill: func(c *console.Card) { fillPayout(v, &p, c) },
	}
}

func describeApproval(v *console.Visit, t *clerk.Task) tasks.Description {
	p, words := aboutPayout(v, clerk.InputOf(t, book.ApprovePayout).ID, "Approving payout")
	words.Button = "Pay " + words.Value.String()
	words.Done = "Approved " + words.Value.String()
	words.Effect = console.Text("It goes to the bank with the next batch, and is then debited from %v.", ledger.NameOf(v.View, p.Wallet))
	return words
}

func describeRejection(v *console.Visit, t *clerk.Task) tasks.Description {
	p, words := aboutPayout(v, clerk.InputOf(t, book.RejectPayout).ID, "Rejecting payout")
	words.Button = "Reject " + words.Value.String()
	words.Done = "Rejected " + words.Value.String()
	words.Effect = console.Text("The money is free again on %v.", ledger.NameOf(v.View, p.Wallet))
	return words
}

func describeAddress(v *console.Visit, t *clerk.Task) tasks.Description {
	in := clerk.InputOf(t, payment.SupplyAddress)
	_, words := aboutPayout(v, in.Payout, "An address for payout")
	words.Button = "Supply the address"
	words.Done = "Supplied the address"
	words.Effect = "It replaces any address of the payee. The name and the account stay."
	if in.Address != "" {
		words.Effect = console.Text("The payee’s address becomes “%v”. The name and the account stay.", personal.Value[money.Address](v.People, in.Address).String())
	}
	return words
}

func describeOutcome(v *console.Visit, t *clerk.Task) tasks.Description {
	outcome := clerk.InputOf(t, payment.ImportOutcomes).Rows[0]
	p, words := aboutPayout(v, outcome.Payout, "Ending the doubt about payout")
	account := ledger.NameOf(v.View, p.Wallet)
	words.Grave = true
	words.Button = "Settle " + words.Value.String()
	words.Done = "Settled " + words.Value.String()
	words.Effect = console.Text("It is debited from %v, and credited to the bank account.", account)
	if outcome.Returned {
		words.Button = "Give " + words.Value.String() + " back"
		words.Done = "Gave " + words.Value.String() + " back"
		words.Effect = console.Text("The money is free again on %v. If the bank pays after all, it has left twice.", account)
	}
	fill := words.Fill
	words.Fill = func(c *console.Card) {
		c.Facts = append(c.Facts, console.F("The bank’s reference", outcome.External))
		fill(c)
	}
	return words
}

type addressForm struct {
	tasks.Form
	Address *payee.Address `json:"address,omitempty"`
}

func (f forms) completeAddress(call *api.Call, in addressForm) (clerk.Task, error) {
	t, err := in.Decode()
	if err != nil {
		return t, err
	}
	if in.Address == nil {
		return t, api.Invalid("address.town", "must be given")
	}
	key, err := f.Personal.Of(call, "") // A ledger's payouts have no owner with a key.
	if err != nil {
		return t, err
	}
	addressed := clerk.InputOf(&t, payment.SupplyAddress)
	addressed.Address = personal.SealValue(key, in.Address.Stored())
	return clerk.TaskOf(t.Ledger, payment.SupplyAddress, addressed), nil
}

type outcomeForm struct {
	tasks.Form
	Reference string `json:"reference" mod:"trim" validate:"required,max=100"`
}

func (f forms) completeOutcome(call *api.Call, in outcomeForm) (clerk.Task, error) {
	t, err := in.Decode()
	outcomes := clerk.InputOf(&t, payment.ImportOutcomes)
	if err != nil || len(outcomes.Rows) != 1 {
		return t, clerk.ErrNoTask
	}
	row := &outcomes.Rows[0]
	row.External = in.Reference
	if row.Returned {
		row.Reason, err = tasks.Seal(call, f.Console, in.Note)
	}
	return clerk.TaskOf(t.Ledger, payment.ImportOutcomes, outcomes), err
}
