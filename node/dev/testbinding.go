package dev

import (
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Bind binds an account as an operator would. A bank account that exists keeps its number, and an account that is bound keeps
// its limit.
func (t *Testbed) Bind(c testbed.Call, wanted testbed.Binding) error {
	tenant := payment.TenantOf(c.Ledger, wanted.BankAccount)
	var binding book.Binding
	var isBound bool
	err := t.read(c, func(v *store.View) (err error) {
		if err := t.checkBindable(v, tenant, wanted.ACH); err != nil {
			return err
		}
		binding, isBound = buildBinding(v, c.Ledger, &wanted)
		l, _ := book.Find(v, c.Ledger)
		binding.Offset, err = books.OffsetAt(l.Zone, t.Clock.Now())
		return err
	})
	hasChanges := !isBound || wanted.Default || wanted.Own
	if err == nil && hasChanges {
		_, err = book.Bind.Submit(asOperator{c}, t.Node, binding)
	}
	if err != nil || !wanted.ACH {
		return err
	}
	return t.setACHProfile(c, tenant)
}

// checkBindable makes the checks that the command lacks, or that it words for an operator.
func (t *Testbed) checkBindable(v *store.View, tenant string, withACH bool) error {
	name := payment.LedgerOf(tenant)
	if tenant != name && !payment.IsBound(v, name) {
		return api.Invalid("bankAccount", "must be left out for the ledger's first bank account, which is always named "+payment.MainAccount)
	}
	if err := t.checkOnlyBank(v, tenant); err != nil {
		return err
	}
	before, _ := payment.BindingOf(v, tenant)
	if _, isIBAN := money.ParseIBAN(before.Account.Number); withACH && isIBAN {
		return refusal("The bank account " + payment.BankAccountOf(tenant) + " has an IBAN, so it cannot pay by ACH. Name a new one in bankAccount.")
	}
	return nil
}

// buildBinding returns the input of book.Bind, without its offset. It also reports whether the asset account mirrors the bank
// account already.
func buildBinding(v *store.View, name string, wanted *testbed.Binding) (binding book.Binding, isBound bool) {
	tenant := payment.TenantOf(name, wanted.BankAccount)
	bank, _ := book.BankOf(v, tenant) // Without one, no account is bound.
	bound, _ := bank.In(wanted.Account.Currency)
	isBound = bound.ID == wanted.Account.ID
	limit := book.DailyLimit{Currency: wanted.Account.Currency, Amount: noDailyLimit}
	if isBound {
		limit.Amount = bound.DailyLimit
	}
	binding = book.Binding{
		Ledger: name, BankAccount: wanted.BankAccount, Bank: testAccountOf(tenant), Default: wanted.Default,
		Accounts: []string{ledger.NameOf(v, wanted.Account.ID)}, Limits: []book.DailyLimit{limit},
	}
	if wanted.ACH {
		binding.Bank = testUSAccountOf(tenant)
	}
	if before, exists := payment.BindingOf(v, tenant); exists {
		binding.Bank = before.Account
	}
	if wanted.Own {
		binding.Holds = book.OwnMoney
	}
	return binding, isBound
}
