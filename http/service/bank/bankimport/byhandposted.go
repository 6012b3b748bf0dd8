package bankimport

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// A ledger's program or its accountants may have posted a deposit before its line comes, and not always with the line's
// amount: the bank takes charges off, the program posts its fee separately, and payers join or divide their payments.
// So this file compares the new deposits of each account with what transactions without a line have given to it.
// A transaction holds up only the deposits that may be its money, so that it cannot stop all those of a busy account.

// arrival is a credit of the bank that names an account and is not booked.
type arrival struct {
	amount ledger.Amount
	item   *item // nil for a line that an earlier import has left waiting
}

// postedDeposits makes that comparison for one currency.
type postedDeposits struct {
	*planner
	arrivals map[store.ID][]arrival       // that no transaction accounts for yet, the waiting lines first
	credits  map[store.ID][]ledger.Amount // from the transactions for which no arrival has the exact amount
}

func (p *planner) doubtPostedDeposits(d *newDeposits) {
	if legacyIgnoresPostedDeposits(p.view) {
		return
	}
	amounts := map[string]map[ledger.Amount]bool{} // by currency
	for _, key := range d.order {
		if amounts[key.currency] == nil {
			amounts[key.currency] = map[ledger.Amount]bool{}
		}
		amounts[key.currency][key.amount] = true
	}
	for _, currency := range slices.Sorted(maps.Keys(amounts)) {
		near, older := p.postedFor(d, currency, amounts[currency])
		near = p.withoutACHReturns(near, d.first.Plus(-payment.NearDays))
		if len(near)+len(older) > 0 { // Most imports meet no such transaction.
			p.newPostedDeposits(d, currency).compare(near, older)
		}
	}
}

// postedFor returns the transactions without a line that no item names. The older ones have one of the file's amounts.
// Those of the opening balance count as older for a week, in which their money may still have been on its way.
func (p *planner) postedFor(d *newDeposits, currency string, amounts map[ledger.Amount]bool) (near, older []book.Unstated) {
	search := book.SearchUnstated(p.view, p.tenant, currency, d.first)
	lastWeek := ledger.DayOf(store.TimeOf(d.first.Plus(-payment.NearDays).Time()))
	for _, u := range p.unstatedNear(currency, d.first) {
		switch {
		case d.namedHeights[u.Height]:
		case !search.IsOpening(&u):
			near = append(near, u)
		case u.Day >= lastWeek && amounts[u.Amount]:
			older = append(older, u)
		}
	}
	for u := range search.Older() {
		if amounts[u.Amount] && !d.namedHeights[u.Height] {
			older = append(older, u)
		}
	}
	return near, older
}

func (p *planner) newPostedDeposits(d *newDeposits, currency string) *postedDeposits {
	posted := &postedDeposits{planner: p, arrivals: map[store.ID][]arrival{}, credits: map[store.ID][]ledger.Amount{}}
	add := func(reference string, a arrival) {
		account := payment.HolderOfReference(p.view, p.tenant, reference)
		if account != "" {
			posted.arrivals[account] = append(posted.arrivals[account], a)
		}
	}
	for _, u := range payment.AllUnmatched(p.view, p.tenant, true, nil) {
		if u.Reason != payment.Doubtful || u.Debit || u.Currency != currency {
			continue
		}
		if l, _ := payment.LineOf(p.view, p.tenant, u.External); l.Like == 0 {
			add(u.Reference, arrival{amount: u.Amount})
		}
	}
	for _, key := range d.order {
		for _, it := range d.items[key] {
			if key.currency == currency {
				add(it.named.reference, arrival{key.amount, it})
			}
		}
	}
	return posted
}

// compare marks the deposits that the transactions may be. The older ones count only with their exact amount.
func (d *postedDeposits) compare(near, older []book.Unstated) {
	for _, u := range near {
		for _, leg := range d.holdEqual(&u) {
			d.credits[leg.Account] = append(d.credits[leg.Account], leg.Net)
		}
	}
	for _, u := range older {
		d.holdEqual(&u)
	}
	for account, credits := range d.credits { // The accounts are independent, so their order does not matter.
		var rest ledger.Amount
		for _, credit := range credits {
			if !d.holdSimilar(account, credit) {
				rest = rest.PlusCapped(credit)
			}
		}
		d.holdUpTo(account, rest)
	}
}

// holdEqual holds one deposit for each account that a transaction has credited, and returns the credits for which there is none.
// That deposit has the amount that has come to the bank, or the amount that the account has got, as when one transaction has several deposits.
func (d *postedDeposits) holdEqual(u *book.Unstated) (unexplained []ledger.Leg) {
	if u.Amount <= 0 {
		return nil
	}
	legs, err := legsOf(d.view, u.Height)
	if err != nil { // Without its archive, it may have credited anybody.
		for account := range d.arrivals {
			d.holdAmount(account, u.Amount)
		}
		return nil
	}
	for _, leg := range legs {
		if leg.Net > 0 && !d.holdAmount(leg.Account, u.Amount) && !d.holdAmount(leg.Account, leg.Net) {
			unexplained = append(unexplained, leg)
		}
	}
	return unexplained
}

func (d *postedDeposits) holdAmount(account store.ID, amount ledger.Amount) bool {
	return d.holdFirst(account, func(a arrival) bool { return a.amount == amount })
}

// holdSimilar holds the deposits that may be a credit less the bank's charges, or with the fee that the program has kept.
// It holds all of them, because nothing says which one it is.
func (d *postedDeposits) holdSimilar(account store.ID, credit ledger.Amount) (found bool) {
	isSimilar := func(a arrival) bool { return credit-credit/10 <= a.amount && a.amount <= withFee(credit) }
	for d.holdFirst(account, isSimilar) {
		found = true
	}
	return found
}

// holdUpTo holds deposits that may be parts or sums of the remaining credits, the largest first, until they have the total of those.
func (d *postedDeposits) holdUpTo(account store.ID, total ledger.Amount) {
	slices.SortStableFunc(d.arrivals[account], func(a, b arrival) int { return cmp.Compare(b.amount, a.amount) })
	for _, a := range d.arrivals[account] {
		if total > 0 && a.amount <= withFee(total) {
			a.hold()
			total -= a.amount
		}
	}
}

// withFee is the most that a payer may have sent for a credit, if the fee is at most a third of that.
func withFee(credit ledger.Amount) ledger.Amount { return credit.PlusCapped(credit / 2) }

// holdFirst holds the first deposit of an account that fits, and reports whether there is one.
func (d *postedDeposits) holdFirst(account store.ID, fits func(arrival) bool) bool {
	at := slices.IndexFunc(d.arrivals[account], fits)
	if at < 0 {
		return false
	}
	d.arrivals[account][at].hold()
	d.arrivals[account] = slices.Delete(d.arrivals[account], at, at+1)
	return true
}

func (a arrival) hold() {
	if a.item != nil {
		a.item.byHand = true
	}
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
	if it.named == nil || it.amount() <= 0 || legacyIgnoresPostedDeposits(f.view) {
		return false
	}
	account := payment.HolderOfReference(f.view, f.bank.Tenant, it.named.reference)
	legs, _ := legsOf(f.view, height) // The caller has read it already.
	credits := func(leg ledger.Leg) bool { return leg.Account == account && leg.Net > 0 }
	return f.bank.Movement(legs, it.entry.Currency) > 0 && slices.ContainsFunc(legs, credits)
}
