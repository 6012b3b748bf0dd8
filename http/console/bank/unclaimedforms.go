package bank

import (
	"cmp"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

const unclaimedPath = "/unclaimed"

func unclaimedArea(c *console.Console) api.Area {
	routes := []api.Route{api.Post("/pay", clearer{c}.payUnclaimed, tasks.Spec(c, clearers(c)))}
	if home, roles := unclaimed.Deciders(identity.AEVION, unclaimed.ToDonors); c.Tenant() == home {
		routes = append(routes, api.Post("/return", clearer{c}.returnUnclaimed, tasks.Spec(c, roles)))
	}
	return tasks.Area(c, unclaimedPath, routes...)
}

func unclaimedForm(v *console.Visit, act *approval.Act, route string, body map[string]any) console.Ask {
	ask := tasks.Question(modules.WordsOf(act.Command).ForInput(act.Payload), console.Value{}, "", console.Post(v.Console().Root()+unclaimedPath+route, body))
	ask.Question += tasks.Counts(act.TakesTwo(v.View))
	ask.Refused = "Not requested"
	return ask
}

func orderForm(v *console.Visit, o unclaimed.Order, body map[string]any) console.Ask {
	act, _ := o.Act(v.View) // This view has listed the account.
	return unclaimedForm(v, &act, "/pay", body)
}

func returnForm(v *console.Visit, m *unclaimed.Money, open string) console.Ask {
	ask := unclaimedForm(v, new(unclaimed.Return{}.Act()), "/return", map[string]any{"from": m.Account})
	ask.Open = open
	ask.Fields = []console.Field{tasks.NoteField("Reason", false)}
	return ask
}

// offerDebits adds a form for each of the largest debits that the money covers, so one that has paid all of it comes first.
func offerDebits(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	debits := slices.DeleteFunc(m.LostDebits(v.View), func(u payment.Unmatched) bool { return m.AmountOf(&u) > m.Free })
	slices.SortStableFunc(debits, func(a, b payment.Unmatched) int { return cmp.Compare(b.Amount, a.Amount) })
	for _, u := range debits[:min(len(debits), console.PageRows)] {
		c.Acts = append(c.Acts, debitForm(v, m, u))
	}
	if len(debits) > console.PageRows {
		more := console.Count(len(debits)-console.PageRows, "more debit is unmatched", "more debits are unmatched")
		c.Unusual = append(c.Unusual, console.Text("%v, but only the largest %v are offered here. Resolve the debits that are not payouts of this money, and then open this page again", more, console.PageRows))
	}
}

// debitForm has the payee filled in as the bank has stated it.
func debitForm(v *console.Visit, m *unclaimed.Money, u payment.Unmatched) console.Ask {
	body := map[string]any{"from": m.Account, "debit": u.ID, "amount": m.AmountOf(&u)}
	ask := orderForm(v, unclaimed.Order{Account: m.Account, Debit: u.ID}, body)
	_, stated := v.Stated(u)
	ask.Open = "Paid by debit " + u.External + " of " + console.Sum(u.Amount, u.Currency) + "…"
	ask.Fields = []console.Field{
		{Name: "name", Label: "Payee’s name", Value: stated.Name},
		{Name: "account", Label: "Payee’s account", Value: stated.Account},
		tasks.NoteField("How it was checked", false),
	}
	return ask
}

func payoutForm(v *console.Visit, m *unclaimed.Money) console.Ask {
	ask := orderForm(v, unclaimed.Order{Account: m.Account}, map[string]any{"from": m.Account})
	ask.Open = "Pay out…"
	ask.Fields = []console.Field{
		{Name: "amount", Label: "Amount in " + m.Currency, Currency: m.Currency, Value: money.Editable(m.Free, m.Currency)},
		{Name: "name", Label: "Payee’s name"},
		{Name: "account", Label: "Payee’s account", Hint: "An IBAN, or a national number."},
		{Name: "bic", Label: "BIC of the payee’s bank", Optional: true, InRow: true},
		{Name: "bankCode", Label: "National code of that bank", Optional: true, InRow: true},
		{Name: "message", Label: "Text for the payee", Optional: true},
	}
	_, sendsACH := payment.OriginatorOf(v.View, m.Platform)
	if m.Platform == identity.Qash || sendsACH {
		ask.Fields = append(ask.Fields, savingsField())
	}
	if m.Platform == identity.Qash {
		ask.Fields = append(ask.Fields,
			console.Field{Name: "documentType", Label: "Payee’s document", Hint: "In Colombia: CC, CE, NIT, PA or PPT.", Optional: true, InRow: true},
			console.Field{Name: "documentNumber", Label: "Document number", Optional: true, InRow: true},
		)
	}
	ask.Fields = append(ask.Fields, console.AddressFields("address")...)
	ask.Fields = append(ask.Fields, tasks.NoteField("Why the payee is entitled to it", false))
	return ask
}

type unclaimedRequest struct {
	From store.ID `json:"from" validate:"required,max=200"`
	Note string   `json:"note" mod:"trim" validate:"required,max=500"`
}

type unclaimedPayout struct {
	unclaimedRequest
	Debit          store.ID       `json:"debit,omitempty" validate:"max=100"`
	Amount         ledger.Amount  `json:"amount"`
	Name           string         `json:"name" mod:"trim" validate:"required,max=140"`
	Account        string         `json:"account" mod:"trim" validate:"required,max=200"`
	BIC            string         `json:"bic,omitempty" mod:"trim" validate:"max=30"`
	BankCode       string         `json:"bankCode,omitempty" mod:"trim" validate:"omitempty,alphanum,max=11"`
	Message        string         `json:"message,omitempty" mod:"trim" validate:"max=100"`
	Savings        bool           `json:"savings,omitzero"`
	DocumentType   string         `json:"documentType,omitempty" mod:"trim" validate:"omitempty,oneof=CC CE NIT PA PPT"`
	DocumentNumber string         `json:"documentNumber,omitempty" mod:"trim" validate:"omitempty,alphanum,max=20"`
	Address        *payee.Address `json:"address,omitempty"`
}

// Check wants an account that a bank can read.
func (in *unclaimedPayout) Check() *api.Violation {
	_, isIBAN, err := money.ReadAccount(in.Account)
	switch {
	case in.Amount < 1:
		return &api.Violation{Field: "amount", Reason: "must be above zero"}
	case err == nil && !isIBAN && in.BIC+in.BankCode == "" && in.Debit == "":
		return &api.Violation{Field: "bic", Reason: "is required unless you enter the bank’s national code, or the account is an IBAN"}
	}
	return checkPayee(in.Name, in.Account, in.BIC)
}

func (in *unclaimedPayout) payee() payment.BankAccount {
	to := payment.BankAccount{
		Owner: in.Name, Number: in.Account, BIC: in.BIC, BankCode: in.BankCode, Note: in.Message, Savings: in.Savings,
		DocumentType: in.DocumentType, DocumentNumber: in.DocumentNumber, Address: in.Address.Stored(),
	}.Electronic()
	switch _, isIBAN, _ := money.ReadAccount(to.Number); { // Check has refused what cannot be read.
	case isIBAN:
		to.Country = to.Number[:2]
	case to.BIC != "":
		to.Country = to.BIC[4:6]
	default:
		to.Country = to.Address.Country
	}
	return to
}

func (c clearer) payUnclaimed(call *api.Call, in unclaimedPayout) (tasks.Answer, error) {
	key, err := c.Personal.Of(call, "")
	if err != nil {
		return tasks.Answer{}, err
	}
	to := in.payee()
	o := unclaimed.Order{
		Account: in.From, Amount: in.Amount, Debit: in.Debit, Note: key.Seal(in.Note),
		Payee: personal.SealValue(key, to), Name: key.Seal(to.Owner), Number: key.Seal(to.Number),
	}
	var act approval.Act
	err = call.Read(func(v *store.View) (err error) {
		act, err = o.Act(v)
		return err
	})
	if err != nil {
		return tasks.Answer{}, err
	}
	return c.askFor(call, act)
}

func (c clearer) returnUnclaimed(call *api.Call, in unclaimedRequest) (tasks.Answer, error) {
	note, err := tasks.Seal(call, c.Console, in.Note)
	if err != nil {
		return tasks.Answer{}, err
	}
	return c.askFor(call, unclaimed.Return{Account: in.From, Note: note}.Act())
}
