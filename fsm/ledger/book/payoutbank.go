package book

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// PayingBank returns the bank account from which a ledger's new payout leaves: the one that the order names, or else the
// default for the currency. If a bank has had the payout before a restore, the result is that bank's account, whatever the
// order names, so that no second bank pays it.
func PayingBank(r store.Reader, name, bankAccount, currency string, payout store.ID) (Bank, error) {
	lostAt, isLost := payment.LostAt(r, name, payout)
	if isLost && payment.HasSeveralAccounts(r, name) {
		return bankWithCurrency(r, name, payment.BankAccountOf(lostAt), currency)
	}
	if bankAccount == "" {
		b, hasDefault := DefaultBank(r, name, currency)
		if !hasDefault {
			return Bank{}, ErrNoBank.With(field("debit"), fsm.Text("reason", "is in "+currency+", in which no account is bound to the bank"))
		}
		return b, nil
	}
	b, err := bankWithCurrency(r, name, bankAccount, currency)
	if err == nil && payment.IsRetired(r, b.Tenant) {
		return Bank{}, payment.ErrRetired.With(field("bankAccount"), fsm.Text("bankAccount", bankAccount))
	}
	return b, err
}

// namesOtherBankThan reports whether an order names another bank account than the first order with its reference did. If
// the first order named none, the payout's own bank account counts. An order that names none fits any payout, because the
// default may have changed since.
func (c *PayoutOrder) namesOtherBankThan(first *payment.Payment) bool {
	return c.BankAccount != "" && c.BankAccount != cmp.Or(first.Out.NamedBank, payment.BankAccountOf(first.Tenant))
}

// onPayoutMoved refuses a bank account that lacks the payout's currency. The payout's hold keeps the account that it was placed
// for, because its earlier events show that account. The capture credits the asset account of the bank that has paid.
func onPayoutMoved(ctx *fsm.Context, p *payment.Payment) error {
	b, _ := banks.Get(ctx, store.Text(p.Tenant))
	if _, hasCurrency := b.In(p.Currency); !hasCurrency {
		return unbindableError("the bank account " + b.Name() + " has sent a payout in " + p.Currency + "; first bind an account in that currency to it")
	}
	return nil
}
