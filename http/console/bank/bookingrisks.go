package bank

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

// risksOfBooking returns the warnings that the approver would get if a ledger's line were booked to one account. The list
// shows them to the requester too, and does not tick such a suggestion.
func (f *lineForms) risksOfBooking(account store.ID) []console.HTML {
	var c console.Card
	name := ledger.NameOf(f.v.View, account)
	f.checkBooking([]book.Posting{{Debit: name, Credit: name}}, &c)
	return c.Unusual
}

// checkBooking warns if the postings for a ledger's line may count its money twice.
func (f *lineForms) checkBooking(postings []book.Posting, c *console.Card) {
	checkNotPosted(f.v, &f.u, postings, c)
	for _, account := range accountsOf(f.v, f.u.Ledger(), postings) {
		f.checkOtherSideNotAsked(account, c)
	}
	if f.u.Payment != "" { // The reason for which the line is unmatched speaks of its payout.
		return
	}
	if f.u.Debit {
		f.checkNotDebitOfPayouts(c)
		return
	}
	for _, account := range accountsOf(f.v, f.u.Ledger(), postings) {
		f.checkNotReturnOfPayout(account, c)
	}
}

// mayBePayee reports whether the line's counterparty may be the payee of a payout. It may if the bank names no account.
func (f *lineForms) mayBePayee(p *payment.Payment) bool {
	_, said := f.v.Stated(f.u)
	number, _, _ := money.ReadAccount(said.Account) // One that cannot be read counts as none.
	return number == "" || number == bankexport.PayeeOf(f.v.View, f.v.People, p).Number
}

// checkNotDebitOfPayouts warns if a debit has about the amount of a payout or a batch that is at the bank. The state machine
// refuses such a booking only on the payout's own account.
func (f *lineForms) checkNotDebitOfPayouts(c *console.Card) {
	const warning = "This debit may be for %v, which the bank has yet to debit. If it is, match the two instead, or the money is counted twice"
	f.payouts = cmp.Or(f.payouts, &submittedPayouts{})
	submitted := f.payouts.of(f.v, f.u.Tenant)
	_, said := f.v.Stated(f.u)
	sums := map[uint64]ledger.Amount{}
	for i := range submitted {
		p := &submitted[i]
		if p.Currency != f.u.Currency {
			continue
		}
		if payment.MayPay(f.u.Amount, p.Amount) && f.mayBePayee(p) {
			c.Unusual = append(c.Unusual, console.Text(warning, console.Text("the payout %v of %v", p.Out.Reference, console.Sum(p.Amount, p.Currency))))
			return
		}
		sums[p.Out.Batch] = sums[p.Out.Batch].PlusCapped(p.Amount)
	}
	for _, batch := range slices.Sorted(maps.Keys(sums)) {
		if said.Account == "" && payment.MayPay(f.u.Amount, sums[batch]) {
			c.Unusual = append(c.Unusual, console.Text(warning, console.Text("the payouts of batch %v with %v", batch, console.Sum(sums[batch], f.u.Currency))))
			return
		}
	}
}

// checkNotReturnOfPayout warns if a credit comes from where an account has lately sent as much. A bank may return a payout
// without marking the credit as a return.
func (f *lineForms) checkNotReturnOfPayout(account store.ID, c *console.Card) {
	stated, _ := f.v.Stated(f.u)
	since := stated.Day.Plus(-payment.LateEntryDays)
	for _, p := range payment.PayoutsOfAccount(store.Descending, f.v.View, f.u.Ledger(), account, nil) {
		if payment.DayOf(p.CreatedAt) < since {
			return
		}
		isAtBank := p.Status == payment.Submitted || p.Status == payment.Settled
		hasAmount := p.Amount-p.Amount/10 <= f.u.Amount && f.u.Amount <= p.Amount
		if p.Wallet == account && p.Tenant == f.u.Tenant && isAtBank && hasAmount && f.mayBePayee(&p) {
			const warning = "This credit may be the return of the payout %v of %v. If it is, match the two instead"
			c.Unusual = append(c.Unusual, console.Text(warning, p.Out.Reference, console.Sum(p.Amount, p.Currency)))
			return
		}
	}
}
