package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// A new credit that names a customer is booked without a person. So this file looks for the ways in which that customer
// may have got its money before, under another reference. Each such booking casts doubt on one credit of the file.

// deposit is the new credits of a file that have one amount and name one customer.
type deposit struct {
	sum
	names uint64
}

// newDeposits has the credits of a file that would be booked to the customer whom they name.
type newDeposits struct {
	order  []deposit
	items  map[deposit][]*item
	stated map[string]bool // the bank's references of all items of the file
	first  payment.Day
	// namedHeights has the transactions of a ledger that the items name, and will be matched with.
	namedHeights map[uint64]bool
}

func (p *planner) doubtDeposits(sources []*source) {
	d := p.newDepositsOf(sources)
	switch {
	case len(d.order) == 0:
		return
	case payment.IsBound(p.view, p.tenant):
		p.doubtPostedDeposits(d)
	default:
		p.doubtCreditedDeposits(d)
	}
	if slices.Contains(p.formats, string(statement.CSV)) {
		p.doubtTypedDeposits(d)
	}
}

func (p *planner) newDepositsOf(sources []*source) *newDeposits {
	d := &newDeposits{items: map[deposit][]*item{}, stated: map[string]bool{}, first: p.today, namedHeights: map[uint64]bool{}}
	for _, s := range sources {
		for i := range s.items {
			it := &s.items[i]
			d.stated[it.former()] = true
			for _, reference := range it.transactions {
				height, _ := book.ByReference(p.view, payment.LedgerOf(p.tenant), reference)
				d.namedHeights[height] = true
			}
			isDeposit := it.amount() > 0 && it.names != 0 && !it.namesPayout() && !it.reversal() && !it.split()
			if !isDeposit || it.paired() || it.byHand || len(it.transactions) > 0 {
				continue
			}
			key := deposit{sum{it.entry.Currency, it.amount()}, it.names}
			if d.items[key] == nil {
				d.order = append(d.order, key)
			}
			d.items[key] = append(d.items[key], it)
			d.first = min(d.first, cmp.Or(it.day, p.today))
		}
	}
	return d
}

// doubtOne marks the first of some items that has no doubt yet and for which a claim holds. It reports whether there is one.
func doubtOne(items []*item, fits func(*item) bool) bool {
	at := slices.IndexFunc(items, func(it *item) bool { return !it.byHand && fits(it) })
	if at >= 0 {
		items[at].byHand = true
	}
	return at >= 0
}

// mayBeEnteredOn reports whether a person may have entered an item's money on a day.
func (p *planner) mayBeEnteredOn(it *item, entered payment.Day) bool {
	day := cmp.Or(it.day, p.today)
	return entered.Plus(-payment.LateEntryDays) <= day && day <= entered.Plus(payment.NearDays)
}

// doubtCreditedDeposits compares with the deposits that the staff of a payment API have credited by hand.
func (p *planner) doubtCreditedDeposits(d *newDeposits) {
	byOwner := map[store.ID][]payment.Payment{}
	for _, key := range d.order {
		items := d.items[key]
		owner, wallet := p.customerOf(items[0].named)
		if owner == "" && wallet == "" {
			continue
		}
		credited, isLoaded := byOwner[owner]
		if !isLoaded {
			credited = payment.UnstatedDepositsOf(p.view, owner, d.first.Plus(-payment.NearDays))
			byOwner[owner] = credited
		}
		isEntered := func(it *item) bool {
			return slices.ContainsFunc(credited, func(c payment.Payment) bool { return c.External == it.former() })
		}
		for _, c := range credited {
			isAlike := c.Amount == key.amount && c.Currency == key.currency && (wallet == "" || c.Wallet == wallet)
			if isAlike && !d.stated[c.External] {
				doubtOne(items, func(it *item) bool { return p.mayBeEnteredOn(it, payment.DayOf(c.EndedAt)) && !isEntered(it) })
			}
		}
	}
}

// customerOf returns whom a credit names. The wallet is empty if the name stands for all wallets of its owner.
func (p *planner) customerOf(n *named) (owner, wallet store.ID) {
	if payment.HasAccountNumbers(p.tenant) {
		a, _ := account.ByDigits(p.view, n.account)
		return a.Owner, a.Wallet
	}
	if checkout, found := payment.ByReference(p.view, p.tenant, n.reference); found {
		return checkout.Owner, checkout.Wallet
	}
	if a, isWallet := ledger.Get(p.view, payment.HolderOfReference(p.view, p.tenant, n.reference)); isWallet {
		return a.Owner, a.ID
	}
	return funds.OwnerOfReference(p.view, n.reference), ""
}

// doubtTypedDeposits compares with the rows without a date that people have typed into a CSV file. Only a dated item
// can be the bank's own word on such a row, so a firm that types all its rows gets no doubt.
func (p *planner) doubtTypedDeposits(d *newDeposits) {
	typed := map[sum][]payment.Line{}
	for _, key := range d.order {
		isDated := func(it *item) bool { return it.day != 0 }
		if !slices.ContainsFunc(d.items[key], isDated) {
			continue
		}
		rows, isLoaded := typed[key.sum]
		if !isLoaded {
			rows = p.typedRows(key.sum, d.first.Plus(-payment.NearDays))
			typed[key.sum] = rows
		}
		for _, row := range rows {
			if row.Names == key.names {
				doubtOne(d.items[key], func(it *item) bool { return isDated(it) && p.mayBeEnteredOn(it, row.Day) })
			}
		}
	}
}

// typedRows returns the undated lines of an amount that were imported on a day or later, and that this file does not have.
func (p *planner) typedRows(of sum, since payment.Day) (rows []payment.Line) {
	for l := range payment.Lines(p.view, payment.Clue{Tenant: p.tenant, Currency: of.currency, Amount: of.amount}, since, p.today) {
		_, isInCSV := l.In(string(statement.CSV))
		kept := p.lines[l.Number]
		isInThisFile := kept != nil && kept.claimed != nil
		if l.Undated && isInCSV && len(l.Mentions) == 1 && !isInThisFile {
			rows = append(rows, l)
		}
	}
	return rows
}
