package books

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
)

// bankAccountsBlocks show each bank account of a ledger whose figures are sums. There are none for other items.
func bankAccountsBlocks(i *safeguarding.Item) []console.Block {
	if len(i.BankAccounts) == 0 {
		return nil
	}
	table := console.Table{Columns: []console.Column{
		console.Main("Bank account"), console.Free("Holds"), console.Numeric("Bank"), console.Numeric("In the books"),
		console.Numeric("Unmatched"), console.Numeric("In transit"), console.Numeric("Difference"),
	}}
	for _, b := range i.BankAccounts {
		table.Add(console.Text("%v<br>%v", b.Name, console.Quiet(b.Account)), b.Purpose(), balanceCell(b.Bank, b.CarriedFrom, i.Currency),
			console.Amount(b.Books, i.Currency), console.Amount(b.Unmatched, i.Currency), console.Amount(b.InTransit, i.Currency), differenceCell(b.Difference, i.Currency))
	}
	section := console.Titled("Bank accounts of "+i.API+" in "+i.Currency, table)
	if slices.ContainsFunc(i.BankAccounts, func(b safeguarding.BankAccountItem) bool { return !b.CoversCustomers }) {
		section.Note = "Accounts with own money cover no customer, and are not in the ledger’s sums"
	}
	return []console.Block{section}
}

func balanceCell(balance *ledger.Amount, carriedFrom, currency string) console.HTML {
	switch {
	case balance == nil:
		return console.Quiet("No statement")
	case carriedFrom != "":
		return console.Text("%v<br>%v", console.Amount(*balance, currency), console.Quiet("Carried over from "+carriedFrom))
	}
	return console.Amount(*balance, currency)
}

func differenceCell(difference *ledger.Amount, currency string) console.HTML {
	switch {
	case difference == nil:
		return ""
	case *difference != 0:
		return console.Fail(console.Amount(*difference, currency))
	}
	return console.Quiet("None")
}

// accountNumbers is the number of an item's bank account, or says how many its ledger has.
func accountNumbers(i *safeguarding.Item) string {
	if len(i.BankAccounts) > 1 {
		return console.Count(len(i.BankAccounts), "bank account", "bank accounts")
	}
	return i.Account
}

// differingAccount returns the first bank account whose last known balance differs from the books, or nil.
func differingAccount(s *safeguarding.LatestItem) *safeguarding.LatestBankAccount {
	for i := range s.Accounts {
		if s.Accounts[i].Differs() {
			return &s.Accounts[i]
		}
	}
	return nil
}

// differenceWords completes "differs by". It is empty if nothing differs.
func differenceWords(s *safeguarding.LatestItem) string {
	if b := differingAccount(s); b != nil {
		return console.Sum(*b.Difference, s.Currency) + atBankAccount(b.Name)
	}
	if s.Differs() {
		return console.Sum(*s.Difference, s.Currency)
	}
	return ""
}

// dayToSee is the day of the report that shows what is wrong with an item.
func dayToSee(s *safeguarding.LatestItem) ledger.Day {
	if b := differingAccount(s); b != nil {
		return b.Day
	}
	return s.Day
}

// comparedBalance is one bank account in one currency, as the checks before a closing name it.
type comparedBalance struct {
	safeguarding.LatestBankAccount
	currency string
	// subject is the currency, with the name of the bank account if the ledger has several.
	subject string
}

func comparedBalances(s *safeguarding.LatestItem) (all []comparedBalance) {
	for _, b := range s.Accounts {
		all = append(all, comparedBalance{b, s.Currency, s.Currency + atBankAccount(b.Name)})
	}
	if all != nil {
		return all
	}
	only := safeguarding.LatestBankAccount{Day: s.Day, StatedLater: s.StatedLater}
	only.BankAccountItem = safeguarding.BankAccountItem{Bank: s.Bank, Difference: s.Difference, CarriedFrom: s.CarriedFrom}
	return []comparedBalance{{only, s.Currency, s.Currency}}
}

func atBankAccount(name string) string { return " at the bank account " + name }
