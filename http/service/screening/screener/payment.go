package screener

import (
	"fmt"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/screening/list"
	"coffer/store"
)

// addPayment adds the other side of a payout or a crypto deposit, whichever domain has it.
func (r *reading) addPayment(s *subject) {
	if p, found := payment.GetInLedger(r.view, s.ref.Tenant, s.ref.ID); found {
		to := PayeeOf(r.view, r.text, &p)
		r.addPayee(s, to, r.text(p.Memo))
		s.addPayoutsPayer(to.Payer, p.Wallet)
		return
	}
	if w, found := custody.GetWithdrawal(r.view, s.ref.ID); found {
		to := personal.Parse[Beneficiary](r.text(w.Terms.Beneficiary))
		s.addAddress(w.Terms.To)
		s.add(r.payeeName(s, to.Name, to.Birth))
		s.add(Name{Field: "provider", Name: to.Provider, Type: list.Company})
		s.add(Name{Field: textField, Name: r.text(w.Terms.Note)})
		if w.Transfer != "" && !legacySkipsTravelRuleRecords(r.view) {
			r.addRecord(s, w.Transfer)
		}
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
	r.addPayee(s, personal.Parse[payment.BankAccount](r.text(t.Destination)), r.text(t.Description))
}

// Beneficiary is who a crypto withdrawal pays. custody.Terms has it encrypted.
type Beneficiary struct {
	Name     string `json:"name"`
	Provider string `json:"vasp"`
	Country  string `json:"country"`
	Birth    string `json:"birth_date"`
}

// PayeeOf returns whom the file for the bank will name, and decrypts with open. Where a payout goes to its
// owner unless it names somebody else, a payee with the name of the owner's identity check has the owner's birth.
func PayeeOf(r store.Reader, open func(stored string) string, p *payment.Payment) payment.BankAccount {
	if p.Method == payment.ToAccount {
		return personal.Parse[payment.BankAccount](open(p.Destination))
	}
	to := personal.Parse[payment.BankAccount](open(p.Out.Details))
	to.Number = open(p.Destination)
	to.Owner = payment.Names{State: r, Open: open}.Payee(p)
	u, _ := identity.Get(r, p.Tenant, p.Owner)
	owner := IdentityOf(r, open, &u)
	if to.Birth == "" && to.Owner == owner.LegalName {
		to.Birth = owner.Birth
	}
	return to
}

func (r *reading) addPayee(s *subject, to payment.BankAccount, memo string) {
	s.account = to.Number
	s.add(r.payeeName(s, to.Owner, to.Birth))
	s.add(Name{Field: "bank", Name: to.BankName, Type: list.Company})
	s.add(Name{Field: "identifier", Identifiers: append(identifiers(to.Number, to.DocumentNumber), list.Identifier{Kind: list.BIC, Text: to.BIC})})
	for _, text := range [...]string{to.Note, to.Purpose, memo} {
		s.add(Name{Field: textField, Name: text})
	}
}

// addPayoutsPayer adds the payer even if the payee has the same name, because neither the payee's birth nor a false alarm about
// the payee says anything of the payer.
func (s *subject) addPayoutsPayer(payer payment.Payer, from store.ID) {
	if payer.Name != "" {
		s.names = append(s.names, Name{Field: "payer", Name: payer.Name, Type: list.Any, Birth: payer.Birth, paysFrom: from})
	}
}

// payeeName believes the birth of a payee if a ledger's or a partner's program has given it, or if it is the customer's own.
func (r *reading) payeeName(s *subject, name, birth string) Name {
	n := Name{Field: "payee", Name: name, Type: list.Any, Birth: birth}
	u, isCustomer := identity.Get(r.view, s.ref.Tenant, s.ref.Owner)
	if isCustomer && birth != "" {
		who := IdentityOf(r.view, r.text, &u)
		n.isClaimed = name != who.LegalName || birth != who.Birth
	}
	return n
}

func (s *subject) addAddress(address string) {
	s.account = address
	s.add(Name{Field: "address", Identifiers: []list.Identifier{{Kind: list.Address, Text: address}}})
}
