package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// accountCredit is an amount that goes to one account of a ledger.
type accountCredit struct {
	sum
	account store.ID
}

// postedDeposits compares the new deposits of a ledger with the transactions that its program or its accountants
// have posted on the bound account, and that have no line yet.
type postedDeposits struct {
	*planner
	items map[accountCredit][]*item
	// waiting counts the lines that earlier imports have doubted for this reason. Each of them accounts for one transaction.
	waiting map[accountCredit]int
	credits []accountCredit // the keys of items, in the order of the file
	parts   *book.Parts     // of one currency, the transactions that fit no deposit alone
}

func (p *planner) doubtPostedDeposits(d *newDeposits) {
	if !settings.EntriesCountOnce.On(p.view) {
		return
	}
	var currencies []string
	for _, key := range d.order {
		currencies = append(currencies, key.currency)
	}
	var posted *postedDeposits
	for _, currency := range slices.Compact(slices.Sorted(slices.Values(currencies))) {
		for _, u := range p.unstatedNear(currency, d.first) {
			if d.namedHeights[u.Height] {
				continue
			}
			if posted == nil { // Most imports meet no such transaction.
				posted = p.newPostedDeposits(d)
			}
			posted.compare(&u, currency)
		}
		if posted != nil {
			posted.compareParts(currency)
		}
	}
}

func (p *planner) newPostedDeposits(d *newDeposits) *postedDeposits {
	posted := &postedDeposits{planner: p, items: map[accountCredit][]*item{}, waiting: map[accountCredit]int{}, parts: book.NewParts()}
	for _, key := range d.order {
		if account := payment.HolderOfReference(p.view, p.tenant, d.items[key][0].named.reference); account != "" {
			credit := accountCredit{key.sum, account}
			posted.credits = append(posted.credits, credit)
			posted.items[credit] = append(posted.items[credit], d.items[key]...) // An account may have several references.
		}
	}
	for _, u := range payment.AllUnmatched(p.view, p.tenant, true, nil) {
		if u.Reason != payment.Doubtful || u.Debit {
			continue
		}
		if l, _ := payment.LineOf(p.view, p.tenant, u.External); l.Like == 0 {
			posted.waiting[accountCredit{sum{u.Currency, u.Amount}, payment.HolderOfReference(p.view, p.tenant, u.Reference)}]++
		}
	}
	return posted
}

// compare marks one deposit for each account that a transaction has credited. That deposit has the amount that the account
// has got, as when one transaction has several deposits, or the amount that has come to the bank, as when a fee was taken off.
func (d *postedDeposits) compare(u *book.Unstated, currency string) {
	legs, err := legsOf(d.view, u.Height)
	if err != nil { // Without its archive, it may have credited anybody.
		for credit := range d.items {
			if credit.sum == (sum{currency, u.Amount}) {
				d.doubt(credit)
			}
		}
		return
	}
	fitsAlone := false
	for _, leg := range legs {
		if leg.Net <= 0 {
			continue
		}
		if d.doubt(accountCredit{sum{currency, u.Amount}, leg.Account}) || d.doubt(accountCredit{sum{currency, leg.Net}, leg.Account}) {
			fitsAlone = true
		}
	}
	if !fitsAlone {
		d.parts.Add(d.view, *u, legs)
	}
}

// compareParts marks the deposits that several of the remaining transactions add up to.
func (d *postedDeposits) compareParts(currency string) {
	for _, credit := range d.credits {
		mayHaveMore := credit.currency == currency
		for mayHaveMore {
			mayHaveMore = d.parts.Take(credit.account, credit.amount) != nil && d.doubt(credit)
		}
	}
	d.parts = book.NewParts()
}

// doubt reports whether a waiting line or a new deposit may be the credit.
func (d *postedDeposits) doubt(credit accountCredit) bool {
	if d.waiting[credit] > 0 {
		d.waiting[credit]--
		return true
	}
	return doubtOne(d.items[credit], func(*item) bool { return true })
}

func legsOf(r store.Reader, height uint64) (legs []ledger.Leg, err error) {
	defer store.CatchArchiveError(&err)
	return ledger.FactAt(r, height-1).Legs, nil
}

// unstatedNear leaves out what is archived and older than the index, because that was posted long before.
func (p *planner) unstatedNear(currency string, day payment.Day) (found []book.Unstated) {
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	for u := range book.SearchUnstated(p.view, p.tenant, currency, day).Near() {
		found = append(found, u)
	}
	return found
}

// creditsNamedAccount reports whether a transaction has brought money from the bank to the account that a credit names.
// A line that also names that transaction is probably its money, even with another amount.
func (f *transactionFinder) creditsNamedAccount(height uint64, it *item) bool {
	if it.named == nil || it.amount() <= 0 || !settings.EntriesCountOnce.On(f.view) {
		return false
	}
	account := payment.HolderOfReference(f.view, f.bank.Ledger, it.named.reference)
	legs, _ := legsOf(f.view, height) // The caller has read it already.
	credits := func(leg ledger.Leg) bool { return leg.Account == account && leg.Net > 0 }
	return f.bank.Movement(legs, it.entry.Currency) > 0 && slices.ContainsFunc(legs, credits)
}
