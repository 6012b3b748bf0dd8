package hotwallet

import (
	"cmp"
	"fmt"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// Currency is the code under which a customer's ledger counts its token, in millionths.
func (c Customer) Currency() string { return cmp.Or(c.TokenCode, money.Token) }

// nameToken gives the token a currency of its own, in the first command of version 2 that knows the
// token. That happens once, because neither chain nor contract of a customer ever changes.
func (b *books) nameToken() {
	if legacyHasNoTokenCurrency(b.ctx) || b.TokenCode != "" || !b.Chain.TokenKnown {
		return
	}
	b.TokenCode = money.SandboxToken
	if !b.BuiltIn {
		b.TokenCode = money.TokenCode(b.Chain.Symbol, fmt.Sprintf("%d %s %s", b.Chain.ID, b.Chain.Genesis, b.Settings.Token))
	}
	book.DefineBuiltIn(b.ctx, b.ID, b.TokenCode, money.TokenDecimals)
	b.err = cmp.Or(b.err, b.carryOver())
}

// accountsIn lists all accounts that a customer can have in a currency.
func (c Customer) accountsIn(currency string) [4]store.ID {
	return [...]store.ID{
		ledger.Clearing(c.ID, ledger.Funding, currency, payment.Custody), ledger.Clearing(c.ID, ledger.Settlement, currency, hotPart),
		ledger.Clearing(c.ID, ledger.Settlement, currency, depositPart), ledger.Clearing(c.ID, ledger.Payout, currency, payment.Custody),
	}
}

// carryOver empties the accounts of money.Token, and gives those of the token the same balances. So a
// posting of version 1 is reversed in the token like any other. An entry has one currency, so each amount takes two.
func (b *books) carryOver() error {
	const kind = "carry-over"
	from, to := b.accountsIn(money.Token), b.accountsIn(b.TokenCode)
	balance := func(i int) ledger.Amount {
		a, _ := ledger.Get(b.ctx, from[i])
		return a.Balance()
	}
	for debit := range from {
		for credit := range from {
			for balance(debit) < 0 && balance(credit) > 0 {
				amount := min(-balance(debit), balance(credit), ledger.MaxAmount)
				if err := cmp.Or(
					b.record(kind, money.Token, ledger.Posting{Debit: from[credit], Credit: from[debit], Amount: amount}),
					b.record(kind, b.TokenCode, ledger.Posting{Debit: to[debit], Credit: to[credit], Amount: amount}),
				); err != nil {
					return fmt.Errorf("carry %s over to %s: %w", money.Token, b.TokenCode, err)
				}
			}
		}
	}
	return nil
}
