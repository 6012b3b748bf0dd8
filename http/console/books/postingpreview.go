package books

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/http/console"
	"coffer/store"
)

// accountChange is what some postings would do to one account.
type accountChange struct {
	name    string
	account ledger.Account
	net     ledger.Amount // credits less debits
}

// changesBy lists the accounts of some postings in the order in which they are first named.
func changesBy(r store.Reader, name string, postings []book.Posting) (changes []accountChange) {
	add := func(account string, amount ledger.Amount) {
		at := slices.IndexFunc(changes, func(c accountChange) bool { return c.name == account })
		if at < 0 {
			at = len(changes)
			found, _ := ledger.Named(r, name, account) // The command refuses an unknown one.
			changes = append(changes, accountChange{name: account, account: found})
		}
		changes[at].net += amount
	}
	for _, p := range postings {
		add(p.Debit, -p.Amount)
		add(p.Credit, p.Amount)
	}
	return changes
}

// balancesOf stands for the present balances of the accounts of some postings.
func balancesOf(r store.Reader, name string, postings []book.Posting) string {
	hash := sha256.New()
	for _, c := range changesBy(r, name, postings) {
		_, _ = fmt.Fprintln(hash, c.name, c.account.Balance()) // A hash takes every write.
	}
	return fmt.Sprintf("%x", hash.Sum(nil)[:16])
}

// previewTables show what some postings would book, and each account's balance before and after.
func previewTables(v *console.Visit, name string, postings []book.Posting) []console.Block {
	booked := console.Table{Columns: []console.Column{console.Free("Debit"), console.Free("Credit"), console.Numeric("Amount")}}
	for _, p := range postings {
		booked.Add(p.Debit, p.Credit, valueOn(v.View, name, p).Amount())
	}
	balances := console.Table{Columns: []console.Column{console.Main("Account"), console.Numeric("Before"), console.Numeric("Change"), console.Numeric("After")}}
	for _, c := range changesBy(v.View, name, postings) {
		a := &c.account
		before, change := a.Signed(a.Balance()), a.Signed(c.net)
		balances.Add(c.name, console.AmountOn(v.View, a, before), console.ChangeOn(v.View, a, change), console.AmountOn(v.View, a, before+change))
	}
	return []console.Block{booked, balances}
}

// warningsOf says what speaks against a correction.
func warningsOf(r store.Reader, name string, postings []book.Posting) (warnings []console.HTML) {
	bank, _ := book.BankOf(r, name) // Without one, no account is bound.
	for _, c := range changesBy(r, name, postings) {
		a := &c.account
		bound, isBound := bank.In(a.Currency)
		if isBound && bound.ID == a.ID {
			warnings = append(warnings, console.Text("%v mirrors the bank account. Unless a statement has this movement, the books will differ from the bank", c.name))
		}
		overdraft := book.OverdraftOf(a)
		if change := a.Signed(c.net); change < 0 && overdraft != book.Unlimited && a.Free()+change < -overdraft {
			warnings = append(warnings, console.Text("%v has only %v available, so this would be refused", c.name, console.AmountOn(r, a, a.Free())))
		}
	}
	return append(warnings, safeguardingWarnings(r, name, postings)...)
}

// safeguardingWarnings name the credited liabilities that the bank account need not cover. Money that is parked there can hide a shortfall.
func safeguardingWarnings(r store.Reader, name string, postings []book.Posting) (warnings []console.HTML) {
	bank, _ := book.BankOf(r, name) // Without one, Safeguards holds for every name.
	for _, c := range changesBy(r, name, postings) {
		if c.net > 0 && c.account.Kind == ledger.Liability && !bank.Safeguards(c.name) {
			warnings = append(warnings, console.Text("%v is not safeguarded, so its money counts as your own", c.name))
		}
	}
	return warnings
}

// valueOn is the amount of a posting in the currency of its accounts, which may be the ledger's own.
func valueOn(r store.Reader, name string, p book.Posting) console.Value {
	debit, _ := ledger.Named(r, name, p.Debit)
	decimals, _ := book.Decimals(r, name, debit.Currency)
	return console.Value{Decimal: money.FormatDecimal(int64(p.Amount), decimals), Currency: debit.Currency}
}
