package bank

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// unstated searches the transactions that the line may stand for. On a payment API it finds none.
func (f *lineForms) unstated() book.UnstatedSearch {
	stated, _ := payment.LineOf(f.v.View, f.u.Tenant, f.u.External)
	return book.SearchUnstated(f.v.View, f.u.Tenant, f.u.Currency, cmp.Or(stated.Day, payment.DayOf(f.u.At)))
}

func (f *lineForms) transaction(u book.Unstated, why fit) candidate {
	describe := func() (string, console.HTML) {
		fact := ledger.FactAt(f.v.View, u.Height-1)
		return fact.TransactionID(), console.Text("%v, %v, %v", f.v.EntryLine(&fact), u.Day, f.otherAccounts(&fact, u.Account))
	}
	return candidate{amount: u.Amount, fit: why, height: u.Height, describe: describe}
}

// otherAccounts names the first accounts of a transaction beside the bound one, because its text may be that of many others.
func (f *lineForms) otherAccounts(fact *ledger.Fact, bound store.ID) string {
	const maxNamed = 3
	var names []string
	for _, leg := range fact.Legs {
		if leg.Account == bound {
			continue
		}
		if len(names) == maxNamed {
			return strings.Join(names, ", ") + " and more"
		}
		names = append(names, ledger.NameOf(f.v.View, leg.Account))
	}
	return strings.Join(names, ", ")
}

// suggestTransactions adds those that the line names, those with its amount, and those of the account that it names. What it has added stays if the archive is missing.
func (f *lineForms) suggestTransactions(suggested *[]candidate) {
	view := f.v.View
	bank, err := book.BankOf(view, f.u.Tenant)
	if err != nil {
		return
	}
	bound, _ := bank.In(f.u.Currency)
	named := f.namedHeights()
	for _, height := range named {
		fact := ledger.FactAt(view, height-1)
		u := book.Unstated{Account: bound.ID, Day: fact.Day(view), Height: height, Amount: bank.Movement(fact.Legs, f.u.Currency)}
		if u.Amount != 0 {
			*suggested = append(*suggested, f.transaction(u, namedByLine))
		}
	}
	account := payment.HolderOfReference(view, f.u.Tenant, f.u.Reference)
	counterpart := f.counterpart()
	search := f.unstated()
	for u := range search.OfAmount(f.sum()) {
		switch {
		case slices.Contains(named, u.Height):
		case counterpart != "" && f.counterpartOf(&u) == counterpart:
			*suggested = append(*suggested, f.transaction(u, isSameTransfer))
		case account != "" && u.Net(view, account) != 0:
			*suggested = append(*suggested, f.transaction(u, hasAmountAndAccount))
		default:
			*suggested = append(*suggested, f.transaction(u, hasAmount))
		}
	}
	if counterpart != "" {
		f.suggestSimilarTransfers(counterpart, named, suggested)
	}
	if account == "" {
		return
	}
	for u := range search.Near() {
		isLargerOrSmaller := u.Amount != f.sum() && !slices.Contains(named, u.Height)
		if isLargerOrSmaller && !search.IsOpening(&u) && f.goesTheSameWay(&u, account) {
			*suggested = append(*suggested, f.transaction(u, hasAccount))
		}
	}
}

// goesTheSameWay reports whether a transaction has credited an account if the line is a credit, or debited it if the line is a debit.
func (f *lineForms) goesTheSameWay(u *book.Unstated, account store.ID) bool {
	net := u.Net(f.v.View, account)
	return account != u.Account && net != 0 && (net < 0) == f.u.Debit
}

// otherPayee returns an account with a pay-in reference that a transaction has credited, unless the line has that
// reference. A match would let that payer's own line credit the account again.
func (f *lineForms) otherPayee(height uint64) (account store.ID, found bool) {
	named := payment.HolderOfReference(f.v.View, f.u.Tenant, f.u.Reference)
	for _, leg := range ledger.FactAt(f.v.View, height-1).Legs {
		if leg.Account == named {
			return "", false
		}
		if leg.Net > 0 && payment.HasStandingReference(f.v.View, leg.Account) {
			account = leg.Account
		}
	}
	return account, account != "" && !f.u.Debit
}

// namedHeights returns the transactions without a line whose reference is a word of the line.
func (f *lineForms) namedHeights() (heights []uint64) {
	_, said := f.v.Stated(f.u)
	for _, word := range append([]string{said.EndToEnd, said.Text}, strings.Fields(said.Text)...) {
		height, found := book.ByReference(f.v.View, f.u.Ledger(), console.Key(strings.Trim(word, ".,;:()")))
		if found && book.IsUnstated(f.v.View, f.u.Tenant, height) && !slices.Contains(heights, height) {
			heights = append(heights, height)
		}
	}
	return heights
}
