package screener

import (
	"fmt"

	"coffer/fsm/custody"
	"coffer/fsm/custody/hotwallet"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/wallet/funds"
	"coffer/http/personal"
	"coffer/http/screening/list"
)

// addPayment adds the other side of a payout or a crypto deposit, whichever domain has it.
func (r *reading) addPayment(s *subject) {
	if p, found := payment.Get(r.view, s.ref.Tenant, s.ref.ID); found {
		s.addPayee(r.payeeOf(&p), r.text(p.Memo))
		return
	}
	if w, found := custody.GetWithdrawal(r.view, s.ref.ID); found {
		to := personal.Parse[beneficiary](r.text(w.Terms.Beneficiary))
		s.addAddress(w.Terms.To)
		s.add(Name{Field: "payee", Name: to.Name, Type: list.Any})
		s.add(Name{Field: "provider", Name: to.Provider, Type: list.Company})
		s.add(Name{Field: textField, Name: r.text(w.Terms.Note)})
		return
	}
	if t, found := hotwallet.Get(r.view, s.ref.ID); found {
		address := t.To
		if s.ref.Kind == screening.Deposit {
			address = t.From
		}
		s.addAddress(address)
		return
	}
	t, found := funds.Get(r.view, s.ref.ID)
	if !found {
		r.err = fmt.Errorf("no domain has the payment %s", s.ref.ID)
	}
	s.addPayee(personal.Parse[payment.BankAccount](r.text(t.Destination)), r.text(t.Description))
}

type beneficiary struct {
	Name     string `json:"name"`
	Provider string `json:"vasp"`
}

// payeeOf returns whom the file for the bank will name.
func (r *reading) payeeOf(p *payment.Payment) payment.BankAccount {
	if p.Method == payment.ToAccount {
		return personal.Parse[payment.BankAccount](r.text(p.Destination))
	}
	to := personal.Parse[payment.BankAccount](r.text(p.Out.Details))
	to.Number = r.text(p.Destination)
	to.Owner = payment.Names{State: r.view, Open: r.text}.Payee(p)
	return to
}

func (s *subject) addPayee(to payment.BankAccount, memo string) {
	s.account = to.Number
	s.add(Name{Field: "payee", Name: to.Owner, Type: list.Any})
	s.add(Name{Field: "bank", Name: to.BankName, Type: list.Company})
	s.add(Name{Field: "identifier", Identifiers: append(identifiers(to.Number, to.DocumentNumber), list.Identifier{Kind: list.BIC, Text: to.BIC})})
	for _, text := range [...]string{to.Note, to.Purpose, memo} {
		s.add(Name{Field: textField, Name: text})
	}
}

func (s *subject) addAddress(address string) {
	s.account = address
	s.add(Name{Field: "address", Identifiers: []list.Identifier{{Kind: list.Address, Text: address}}})
}
