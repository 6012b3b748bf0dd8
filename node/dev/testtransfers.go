package dev

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Transfer has the paying bank state a debit, and then the receiving bank a credit. Each bank remembers the call, so the repeat
// of a call that was cut off between the two books only the credit.
func (t *Testbed) Transfer(c testbed.Call, transfer testbed.Transfer) (testbed.TransferLines, error) {
	if err := cmp.Or(checkOneLine("text", transfer.Text), checkOneLine("endToEndId", transfer.EndToEnd)); err != nil {
		return nil, err
	}
	var from, to payment.Binding
	err := t.read(c, func(v *store.View) (err error) {
		from, to, err = t.routeTransfer(v, c.Ledger, &transfer)
		return err
	})
	if err != nil {
		return nil, err
	}
	credit := double.Movement{
		Amount: int64(transfer.Amount), Payer: from.Account.Name, Text: transfer.Text, EndToEnd: transfer.EndToEnd,
		DebtorAccount: from.Account.Number, CreditorAccount: to.Account.Number,
	}
	debit := credit
	debit.Amount = -credit.Amount

	lines := testbed.TransferLines{}
	if transfer.Only != testbed.Credit {
		lines[testbed.Debit], err = t.bookMovement(c, from.Tenant, transfer.Currency, debit)
	}
	if err != nil || transfer.Only == testbed.Debit {
		return lines, err
	}
	lines[testbed.Credit], err = t.bookMovement(c, to.Tenant, transfer.Currency, credit)
	if transfer.Only == testbed.Credit {
		return lines, err
	}
	return lines, unfinished(err) // The debit has happened.
}

// routeTransfer returns the two bank accounts of a transfer, and fills in its currency.
func (t *Testbed) routeTransfer(v *store.View, name string, transfer *testbed.Transfer) (from, to payment.Binding, err error) {
	paying, errFrom := t.transferBank(v, name, "from", transfer.From)
	receiving, errTo := t.transferBank(v, name, "to", transfer.To)
	if err := cmp.Or(errFrom, errTo); err != nil {
		return from, to, err
	}
	shared := slices.DeleteFunc(currenciesOf(paying), func(currency string) bool { return !slices.Contains(currenciesOf(receiving), currency) })
	if !chooseCurrency(&transfer.Currency, shared) {
		return from, to, api.Invalid("currency", "must be a currency that both bank accounts have, because the test bank does not exchange money")
	}
	from, _ = payment.BindingOf(v, paying.Tenant)
	to, _ = payment.BindingOf(v, receiving.Tenant)
	return from, to, nil
}

// transferBank returns the bank account that a field of a transfer names, if the test bank serves it.
func (t *Testbed) transferBank(v *store.View, name, field, bankAccount string) (book.Bank, error) {
	bank, err := book.NamedBank(v, name, bankAccount)
	if book.ErrUnknownBank.Is(err) {
		return bank, book.ErrUnknownBank.With(fsm.Text("field", field))
	}
	if err != nil {
		return bank, err
	}
	return bank, t.checkOnlyBank(v, bank.Tenant)
}
