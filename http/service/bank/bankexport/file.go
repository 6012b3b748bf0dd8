package bankexport

import (
	"cmp"
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// ErrFormat refuses payouts that a format cannot carry. Its detail "reason" says why.
var ErrFormat = fsm.Reject(fsm.Conflict, "format_unfit")

// File writes a batch. The bytes stay the same until a payee's data is erased.
func File(v *store.View, keys *personal.Keys, b payment.Batch, format string) ([]byte, error) {
	if b.Debtor.Number == "" {
		b.Debtor, _ = payment.BankOf(v, b.Tenant) // a format that needs it says so
	}
	var payouts []payment.Payment
	for _, p := range payment.InBatch(v, b.Tenant, b.Number) {
		payouts = append(payouts, p)
	}
	return write(format, &bankfile.Batch{Batch: b, Payouts: inClear(v, keys, payouts)})
}

func write(format string, b *bankfile.Batch) ([]byte, error) {
	file, err := bankfile.Write(format, b)
	if err != nil {
		return nil, ErrFormat.With(fsm.Text("reason", err.Error()))
	}
	return file, nil
}

// inClear reads destinations: the bank has to know them.
func inClear(v *store.View, keys *personal.Keys, payouts []payment.Payment) (list []bankfile.Payout) {
	people := keys.In(v)
	people.Auditor = true // the owner may have left since
	for _, p := range payouts {
		to := PayeeOf(v, people, &p)
		list = append(list, bankfile.Payout{ID: string(p.ID), Amount: p.Amount, Currency: p.Currency, Method: p.Method, To: to, Speed: p.Out.Speed, ACH: p.Out.ACH})
	}
	return list
}

// PayeeOf returns whom the file for the bank names, with the address that staff may have supplied. It is empty once the
// owner's key is destroyed.
func PayeeOf(v *store.View, people *personal.Reader, p *payment.Payment) payment.BankAccount {
	to := orderedPayee(v, people, p)
	to.Address = cmp.Or(personal.Value[money.Address](people, p.Out.Address), to.Address)
	return to
}

func orderedPayee(v *store.View, people *personal.Reader, p *payment.Payment) payment.BankAccount {
	if p.Method != payment.ToAccount {
		to := personal.Value[payment.BankAccount](people, p.Out.Details)
		to.Number, to.Owner = people.Text(p.Destination), payment.Names{State: v, Open: people.Text}.Payee(p)
		return to
	}
	to := personal.Value[payment.BankAccount](people, p.Destination)
	if p.Platform == identity.Qash {
		to.Country = cmp.Or(to.Country, "CO") // its API takes only Colombian accounts
	}
	return to
}
