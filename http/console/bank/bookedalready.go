package bank

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// checkNotPosted warns the approver of a booking or a return if a transaction without a line has the line's amount, in all
// or on an account of the booking. It names one that has moved such an account, if there is any.
func checkNotPosted(v *console.Visit, u *payment.Unmatched, postings []book.Posting, c *console.Card) {
	f := lineForms{v: v, u: *u}
	accounts := accountsOf(v, u.Tenant, postings)
	var alike []book.Unstated
	unreadable := console.TryArchive(func() {
		for other := range f.unstated().All() {
			if other.Amount == f.sum() {
				alike = append(alike, other)
			}
		}
		for other := range f.unstated().Near() {
			hasAmountAsPart := func(id store.ID) bool { return id != other.Account && other.Net(v.View, id) == f.sum() }
			if other.Amount != f.sum() && slices.ContainsFunc(accounts, hasAmountAsPart) {
				alike = append(alike, other)
			}
		}
	})
	c.Check(unreadable != nil, "Older transactions could not be compared with this line, because the archive is not mounted. The books may have its money already", "")
	if len(alike) == 0 {
		f.checkNotPostedInParts(accounts, c)
		return
	}
	label := console.Text("a transaction of %v", alike[0].Day)
	_ = console.TryArchive(func() { // Without the archive, its day has to do.
		at := slices.IndexFunc(alike, func(other book.Unstated) bool {
			return slices.ContainsFunc(accounts, func(id store.ID) bool { return id != other.Account && other.Net(v.View, id) != 0 })
		})
		_, label = f.transaction(alike[max(at, 0)], hasAmount).describe()
	})
	if len(alike) > 1 {
		label += console.Text(", and %v", console.Count(len(alike)-1, "other transaction", "other transactions"))
	}
	c.Unusual = append(c.Unusual, console.Text("The books may have this money already. This has the same amount, and no line: %v", label))
}

// checkNotPostedInParts warns if several transactions of one of the accounts have the line's amount together.
func (f *lineForms) checkNotPostedInParts(accounts []store.ID, c *console.Card) {
	_ = console.TryArchive(func() { // checkNotPosted has said so if the archive is missing.
		all := f.unstated().Parts()
		for _, account := range accounts {
			parts := all.Take(account, f.sum())
			if parts == nil {
				continue
			}
			_, label := f.transaction(parts[0], isPart).describe()
			const text = "The books may have this money already. %v transactions without a line have its amount together, and the first is %v"
			c.Unusual = append(c.Unusual, console.Text(text, len(parts), label))
			return
		}
	})
}

func accountsOf(v *console.Visit, name string, postings []book.Posting) (accounts []store.ID) {
	for _, p := range postings {
		for _, side := range []string{p.Debit, p.Credit} {
			if id, found := ledger.OwnID(v.View, name, side); found && !slices.Contains(accounts, id) {
				accounts = append(accounts, id)
			}
		}
	}
	return accounts
}

// checkNotCreditedByHand warns the approver of a credit on a payment API if staff have given its customer the same amount by hand.
func checkNotCreditedByHand(v *console.Visit, u *payment.Unmatched, e *fsm.Effects, c *console.Card) {
	stated, _ := v.Stated(*u)
	since := cmp.Or(stated.Day, payment.DayOf(u.At)).Plus(-payment.NearDays)
	for _, m := range e.Postings {
		a, _ := ledger.Get(v.View, m.Credit)
		if a.Owner == "" {
			continue
		}
		for _, p := range payment.UnstatedDepositsOf(v.View, a.Owner, since) {
			warning := console.Text("The customer may have this money already. Staff have credited the same amount by hand under the reference %v, which no line has", console.Mono(p.External))
			c.Check(p.Amount == ledger.Amount(m.Amount) && p.Currency == u.Currency, warning, "")
		}
	}
}
