package books

import (
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/payee"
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
		acts = []console.Ask{outcomeAsk(v, p, "It was paid…", false), outcomeAsk(v, p, "It was not paid…", true)}
	}
	if p.Status == payment.Submitted {
		return append(acts, requeueAsks(v, p)...)
	}
	sum := console.PaymentValue(v, *p)
	if p.Status == payment.Requested && !p.Waits(v.View) {
		acts = append(acts, tasks.AskAt(v, tasks.AskRoute, "Approve…", approvalOf(p), sum, tasks.NoteField("Note", true)))
	}
	if !p.Undispatched() {
		return nil
	}
	address := clerk.TaskOf(p.Tenant, payment.SupplyAddress, payment.Addressed{Tenant: p.Tenant, Payout: p.ID})
	return append(acts,
		tasks.AskAt(v, tasks.AskRoute, "Reject…", rejectionOf(p), sum, tasks.NoteField("Reason", false)),
		tasks.AskAt(v, formsPath+"/address", "Supply an address…", address, sum, console.AddressFields("address")...),
	)
}

func outcomeAsk(v *console.Visit, p *payment.Payment, open string, returned bool) console.Ask {
	t := clerk.TaskOf(p.Tenant, payment.ImportOutcomes, payment.Outcomes{Tenant: p.Tenant, Rows: []payment.Outcome{{Payout: p.ID, Returned: returned}}})
	reference := console.Field{Name: "reference", Label: "The bank’s reference", Hint: "Enter the reference of the bank’s written confirmation, or of the debit on the statement."}
	return tasks.AskAt(v, formsPath+"/outcome", open, t, console.PaymentValue(v, *p), reference, tasks.NoteField("How the bank has confirmed it", false))
}

// fillPayout adds who gets a payout, and from which account.
func fillPayout(v *console.Visit, p *payment.Payment, c *console.Card) {
	to := bankexport.PayeeOf(v.View, v.People, p)
	c.Facts = append(c.Facts,
		console.F("Payee", to.Owner), console.F("Payee’s account", to.Number), console.F("BIC", to.BIC), console.F("Address", to.Address.String()),
		console.F("Payer", to.Payer.Name), console.F("Text", console.Typed(to.Note)), console.F("From", statementLink(v, p.Wallet)),
	)
	checkPayout(v, p, c)
}

func checkPayout(v *console.Visit, p *payment.Payment, c *console.Card) {
	c.Facts = append(c.Facts, console.BankAccountFact(v.View, p.Tenant), console.F("Payout", payoutLink(v, p.ID)))
	c.Check(p.Held(v.View), "Sanctions screening is holding this payout", "")
	c.Check(!p.Held(v.View) && p.Undispatched() && p.Waits(v.View), "The account that this payout debits is frozen", "")
	c.Check(isUncovered(v, p), uncoveredWarning(v, p), "")
	c.Check(p.InDoubt(), "The bank’s status report does not say whether this payout will be paid. Get the bank’s confirmation before you record an outcome", "")
	v.CheckLeftOut(p.Tenant, p.ID, c)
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

func isUncovered(v *console.Visit, p *payment.Payment) bool {
	return p.Status == payment.Requested && book.Uncovered(v.View, p) > 0
}

func uncoveredWarning(v *console.Visit, p *payment.Payment) console.HTML {
	return console.Text("This payout overdraws the account %v by %v, counting that account’s other open payouts and holds. That part is paid from other money at the bank, which may be your customers’",
		ledger.NameOf(v.View, p.Wallet), console.Sum(book.Uncovered(v.View, p), p.Currency))
}

// whyRequested is a clause that says why a payout needs an approval. A customer's payout has only one reason.
func whyRequested(v *console.Visit, p *payment.Payment) string {
	a, _ := ledger.Get(v.View, p.Wallet)
	switch {
	case isUncovered(v, p):
		return "This payout overdraws its account"
	case a.Kind == ledger.Liability:
		return "This payout exceeded the daily limit"
	}
	return "This payout exceeded the daily limit or the balance of its account"
}
