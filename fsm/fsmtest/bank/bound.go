package bank

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// Binding gives the account "cash" of a ledger a bank account, from which keys may pay out 100 cents a day.
func Binding(name string) book.Binding {
	return book.Binding{
		Ledger: name, Bank: settings.Account{Name: "Example Ltd", Number: "NL91ABNA0417164300", BIC: "ABNANL2A"},
		Accounts: []string{"cash"}, Limits: []book.DailyLimit{{Currency: "EUR", Amount: 100}},
	}
}

// FurtherBinding gives a ledger a second bank account, which has the name of the asset account that mirrors it.
func FurtherBinding(name, account string) book.Binding {
	c := Binding(name)
	c.BankAccount = account
	c.Accounts = []string{account}
	c.Bank.Number = "DE02120300000000202051"
	c.Bank.BIC = "BYLADEM1001"
	return c
}

// PayoutOrder asks a ledger for a payout.
func PayoutOrder(reference, debit string, amount ledger.Amount) book.PayoutOrder {
	return book.PayoutOrder{Reference: book.Reference{Text: reference, Facts: []byte{1}}, Debit: debit, Amount: amount, Payee: "sealed"}
}

// PayOut orders a payout in the acting key's ledger.
func (b *Bank) PayOut(reference, debit string, amount ledger.Amount) book.OfPayout {
	b.Helper()
	return book.OfPayout{ID: fsmtest.Must(b.Machine, book.OrderPayout, PayoutOrder(reference, debit, amount)).State.ID}
}

// Naming is what a line says that names a payout: its debit, or its return.
func Naming(p book.OfPayout, returns bool) payment.Receipt {
	return payment.Receipt{Payout: string(p.ID[len(p.ID)-32:]), Reversal: returns}
}

// StateLine imports a new line of today in euros into the acting key's ledger, and returns its id.
func (b *Bank) StateLine(amount ledger.Amount, r payment.Receipt) store.ID {
	b.Helper()
	return b.ImportLine(payment.Line{Day: payment.DayOf(b.Clock), Amount: amount, Currency: "EUR", Reversal: r.Reversal}, r)
}

// ImportLine is StateLine for any line. It gives the line its number.
func (b *Bank) ImportLine(l payment.Line, r payment.Receipt) store.ID {
	b.Helper()
	return b.ImportLineAt(payment.MainAccount, l, r)
}

// StateTransfer imports a new line of today in euros whose counterparty is another bank account of the acting key's ledger.
func (b *Bank) StateTransfer(bankAccount, counterpart string, amount ledger.Amount) store.ID {
	b.Helper()
	l := payment.Line{Day: payment.DayOf(b.Clock), Amount: amount, Currency: "EUR", Counterpart: payment.TenantOf(b.Actor.Tenant, counterpart)}
	return b.ImportLineAt(bankAccount, l, payment.Receipt{})
}

// ImportLineAt is ImportLine for any bank account of the ledger.
func (b *Bank) ImportLineAt(bankAccount string, l payment.Line, r payment.Receipt) store.ID {
	b.Helper()
	name := payment.TenantOf(b.Actor.Tenant, bankAccount)
	var intake payment.Intake
	b.Read(func(v *store.View) { intake = payment.IntakeOf(v, name) })
	l.Number = intake.Lines + 1
	By(b, Root, payment.RecordLines, payment.Step{Tenant: name, After: intake.Steps, Lines: []payment.Stated{{Line: l, Receipt: r}}})
	b.Read(func(v *store.View) { l, _ = payment.LineAt(v, name, l.Number) })
	return l.ID()
}
