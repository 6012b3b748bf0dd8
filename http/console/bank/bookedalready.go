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

// checkNotPosted warns the approver of a booking or a return if a transaction without a line may be the line's money.
// It names the likeliest: one of the booking's own accounts, or else one that only has the amount.
func checkNotPosted(v *console.Visit, u *payment.Unmatched, postings []book.Posting, c *console.Card) {
	f := lineForms{v: v, u: *u}
	var found postedAlready
	unreadable := console.TryArchive(func() { f.findPosted(accountsOf(v, u.Ledger(), postings), &found) })
	c.Check(unreadable != nil, "This statement line may be booked already: older transactions could not be checked, because the archive is not mounted. Ask an operator to mount it", "")
	switch {
	case len(found.ofAccount) > 0:
		c.Unusual = append(c.Unusual, console.Text("This money may be booked already. Check this transaction, which uses the same account and is not matched to a statement line: %v", f.firstOf(found.ofAccount)))
	case len(found.ofAmount) > 0:
		c.Unusual = append(c.Unusual, console.Text("This money may be booked already. Check this transaction, which has the same amount and is not matched to a statement line: %v", f.firstOf(found.ofAmount)))
	case len(found.ofOthers) > 0:
		c.Facts = append(c.Facts, console.F("Unmatched transaction of the same amount, for another customer", f.firstOf(found.ofOthers)))
	}
}

// postedAlready has the transactions without a line that may be the money of a booking.
type postedAlready struct {
	ofAccount []book.Unstated // have moved one of its accounts, those with its amount first
	ofAmount  []book.Unstated // have its amount
	ofOthers  []book.Unstated // have its amount, but the booking and they are for different customers
}

// findPosted takes a liability for a customer's account, on which any amount counts. What it has found stays if the archive is missing.
func (f *lineForms) findPosted(accounts []store.ID, found *postedAlready) {
	isCustomer := func(id store.ID) bool {
		a, _ := ledger.Get(f.v.View, id)
		return a.Kind == ledger.Liability
	}
	search := f.unstated()
	for u := range search.All() {
		if u.Amount != f.sum() {
			continue
		}
		isOwn := func(id store.ID) bool { return isCustomer(id) && f.goesTheSameWay(&u, id) }
		_, isForOther := f.otherPayee(u.Height)
		switch {
		case slices.ContainsFunc(accounts, isOwn):
			found.ofAccount = append(found.ofAccount, u)
		case isForOther && slices.ContainsFunc(accounts, isCustomer):
			found.ofOthers = append(found.ofOthers, u)
		default:
			found.ofAmount = append(found.ofAmount, u)
		}
	}
	for u := range search.Near() {
		hasPart := func(id store.ID) bool {
			isTransfer := book.MirrorsBank(f.v.View, f.u.Ledger(), id) && f.counterpartOf(&u) != ""
			return f.goesTheSameWay(&u, id) && (isCustomer(id) || isTransfer || u.Net(f.v.View, id) == f.sum())
		}
		if u.Amount != f.sum() && !search.IsOpening(&u) && slices.ContainsFunc(accounts, hasPart) {
			found.ofAccount = append(found.ofAccount, u)
		}
	}
}

// firstOf describes the first of some transactions, and counts the others.
func (f *lineForms) firstOf(all []book.Unstated) console.HTML {
	_, label := f.transaction(all[0], noFit).describe()
	label += console.Text(", %v", console.Sum(max(all[0].Amount, -all[0].Amount), f.u.Currency))
	if len(all) > 1 {
		label += console.Text(", and %v", console.Count(len(all)-1, "other transaction", "other transactions"))
	}
	return label
}

// checkPayer warns the approver of a match if nothing but the amount says that a line is a customer's deposit.
func checkPayer(v *console.Visit, u *payment.Unmatched, height uint64, c *console.Card) {
	f := lineForms{v: v, u: *u}
	account, isOther := f.otherPayee(height)
	if isOther && !slices.Contains(f.namedHeights(), height) {
		const text = "The statement line mentions neither this transaction nor the account %v. Approve only if that customer sent this money. If somebody else sent it, the customer will be credited a second time when their own payment arrives"
		c.Unusual = append(c.Unusual, console.Text(text, ledger.NameOf(v.View, account)))
	}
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
			warning := console.Text("The customer may have this money already. Staff credited the same amount manually under the reference %v, which is on no statement line. Check that it was a different payment", console.Mono(p.External))
			c.Check(p.Amount == ledger.Amount(m.Amount) && p.Currency == u.Currency, warning, "")
		}
	}
}
